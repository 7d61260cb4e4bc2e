#!/usr/bin/env python3
"""The command line, end to end: fences in test lines, in JUnit and in `cairn mutate`.

    fence_tools.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import sys
from xml.etree import ElementTree

from harness import large, main

PSO = ["--memory-model", "pso"]
FIND = "--memory-model pso --find-fences"
MESSAGE = """byte data, spare; bit flag;
active proctype Writer() {
  data = 7;
  flag = 1
}
active proctype Reader() { flag; assert(data == 7 && spare < 9) }
inline fence() { skip }
"""
BROKEN = MESSAGE.replace("data = 7", "data = 6")


def with_lines(t, text, *lines):
    t.file("m.pml", text + "".join(f"/* cairn test: {line} */\n" for line in lines))


def suites(t):
    root = ElementTree.parse(t.folder / "j.xml").getroot()
    return [(s.get("name"), s.get("failures"), s.get("errors")) for s in root]


def mutants(t, *words):
    answer = json.loads(t.run("mutate", "m.pml", *words, "--json", "-", status=None).stdout)
    assert answer["mutants"] and all(m["result"] != "invalid" for m in answer["mutants"]), answer
    return {m["description"].split(" in the ")[0]: m["result"] for m in answer["mutants"]}


def writer(t, body, head=""):
    """The body is in line 3."""
    t.file("m.pml", f"""{head}
byte data, spare; bit flag; inline fence() {{ skip }} inline wmb() {{ skip }}
active proctype Writer() {{ {body} }}
active proctype Reader() {{ flag; spare != 9; assert(data == 7) }}
""")


def check_test_line_shows_its_fences(t):
    with_lines(t, MESSAGE, FIND, "--memory-model tso --find-fences", "--memory-model pso --expect violated")
    for cores in ("1", "3"):
        t.environment["CAIRN_CPUS"] = cores
        rows = t.run("test", "m.pml", "--junit", "j.xml", "--json", "j.json").stdout.splitlines()
        assert "put fence() after m.pml:3  data = 7" in rows[2] and "passed" in rows[3] and "passed" in rows[4], rows
        assert suites(t)[0] == (f"m.pml {FIND} --fence 3", "0", "0")
        first = json.loads((t.folder / "j.json").read_text())["models"][0]
        assert [p["place"] for p in first["memory_model"]["places"] if p["fenced"]] == ["3"]
    assert t.files() == ["j.json", "j.xml", "m.pml"]


def check_search_has_one_status_everywhere(t):
    for text, expected, status in ((MESSAGE, "verified", 0), (MESSAGE, "violated", 1), (BROKEN, "verified", 1),
                                   (BROKEN, "violated", 0)):
        with_lines(t, text, f"{FIND} --expect {expected}")
        for words in (["test"], ["check", *FIND.split(), "--expect", expected]):
            done = t.run(*words, "m.pml", "--junit", "j.xml", status=status)
            assert done.stdout.count("should be") == status, done.stdout
            assert suites(t)[0][1:] == (str(status), "0")


def check_test_line_of_a_rejected_model(t):
    for text, more in ((MESSAGE + "}\n", ""), (MESSAGE, " --fence 1"), (MESSAGE, " --expect unknown=verified")):
        with_lines(t, text, FIND + more)
        assert "rejected" in t.run("test", "m.pml", "--junit", "j.xml", "--json", "j.json", status=2).stdout
        assert suites(t)[0][1:] == ("0", "1")


def check_mutants_keep_the_fences_that_were_found(t):
    with_lines(t, MESSAGE, FIND)
    assert "--find-fences" in t.run("mutate", "m.pml", status=None).stdout
    found = mutants(t)
    t.file("m.pml", MESSAGE)
    assert found == mutants(t, *PSO, "--fence", "3")


@large
def check_fence_follows_its_statement(t):
    stores = "spare = 1; data = 7; spare = 2; flag = 1"
    for model in ("pso", "ra"):
        for body, head, place in ((stores, "", "3.3"), ("SEND", f"#define SEND {stores}", "3.3"),
                                  ("send()", f"inline send() {{ {stores} }}", "1.3"),
                                  (stores.replace("; ", ";\n"), "", "5")):
            writer(t, body, head)
            found = mutants(t, "--memory-model", model, "--fence", place)
            for harmless in ("remove 'spare = 1'", "remove 'spare = 2'", "swap 'spare = 1' and 'data = 7'"):
                assert found[harmless] != "noticed", (body, found)
            for harmful in ("swap 'data = 7' and 'spare = 2'", "swap 'spare = 2' and 'flag = 1'"):
                assert (found[harmful] == "noticed") == (model == "pso"), (body, found)


def check_ignored_fence_stays_ignored(t):
    writer(t, "spare = 1; data = 7; wmb(); fence(); flag = 1")
    found = mutants(t, *PSO, "--barrier", "wmb", "--no-fence", "3.4")
    assert found["remove 'wmb()'"] == "noticed", found
    assert "noticed" not in (found["remove 'fence()'"], found["remove 'spare = 1'"]), found


def check_lock_follows_its_statement(t):
    for body, head, name in (("spare = 1;\ndata = 7;\nflag = 1", "", "4"),
                             ("spare = 1; put(); flag = 1", "inline put() { data = 7 }", "put")):
        writer(t, body, head)
        found = mutants(t, *PSO, "--locked", name)
        assert found["remove 'data = 7'"] == "noticed", found
        assert [result != "noticed" for change, result in found.items() if "spare = 1" in change] == [True] * 2, found


def check_fence_stays_after_a_split_sequence(t):
    writer(t, "atomic { spare = 1; data = 7 }; flag = 1")
    assert mutants(t, *PSO, "--fence", "3.1")["split the atomic sequence"] != "noticed"


def check_fence_stays_when_other_code_becomes_reachable(t):
    writer(t, "LEAVE; spare = 1; spare = 2;\nout: data = 7; flag = 1", "#define LEAVE goto out")
    assert mutants(t, *PSO, "--fence", "4.1")["remove 'LEAVE'"] != "noticed"


def check_error_in_a_weak_reading_is_noticed(t):
    writer(t, "data = 7; fence(); log!1; flag = 1", "chan log = [1] of { bit };")
    assert mutants(t, *PSO)["remove 'fence()'"] == "noticed"
    assert mutants(t, *PSO, "--locked", "all")["remove 'fence()'"] != "noticed"


if __name__ == "__main__":
    sys.exit(main(globals()))
