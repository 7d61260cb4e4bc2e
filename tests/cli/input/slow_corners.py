#!/usr/bin/env python3
"""Inputs that are large in one respect must cost time and memory in proportion. Work is counted in instructions."""

import json
import sys

from growth import instructions
from harness import large, main
from limit_models import each

MIB = 1 << 20
GRID = "byte a, b;\nactive proctype A() { do :: a++ od }\nactive proctype B() { do :: b++ od }\n"


def ring(t, n, more=""):
    """One token in a ring of n places."""
    steps = "".join(f'<place id="p{i}">' + ("" if i else "<initialMarking><text>1</text></initialMarking>") +
                    f'</place><transition id="t{i}"/><arc source="p{i}" target="t{i}"/>'
                    f'<arc source="t{i}" target="p{(i + 1) % n}"/>\n' for i in range(n))
    return t.file("m.pnml", f'<pnml><net id="n">{steps}{more}</net></pnml>\n')


def check_a_short_search_leaves_a_large_bit_table_untouched(t):
    t.file("m.pml", GRID)
    for store in "bitstate", "bitline":
        answer = t.check("m.pml", "--store", f"{store},512M", "--memory", "1G", status=3)
        assert answer["states"]["stored"] == 65536, answer["states"]
        assert t.is_sanitized() or answer["memory"]["peak_resident"] < 100 * MIB, answer["memory"]


def check_a_sparse_bit_table_has_the_same_bits(t):
    """The table is sparse for its first 16,384 lines, and never after a checkpoint is resumed."""
    t.file("m.pml", GRID)
    for store in "bitstate,32M", "bitline,32M":
        whole = t.check("m.pml", "--store", store, status=3)
        cut = t.check("m.pml", "--store", store, "--time", "0.0005", "--checkpoint", store[:7], status=3)
        assert 100 < cut["states"]["stored"] < 5000, cut["states"]
        resumed = t.check("m.pml", "--resume", store[:7], status=3)
        assert whole["states"]["stored"] == resumed["states"]["stored"] == 65536, (whole["states"], resumed["states"])
        assert whole["estimate"] == resumed["estimate"], (whole["estimate"], resumed["estimate"])


def check_the_transition_that_is_not_live_is_found_among_many(t):
    """`never` needs the token in two places, and `rare` is enabled together with t70."""
    rare = '<transition id="rare"/><arc source="p70" target="rare"/><arc source="rare" target="p3"/>'
    never = ('<transition id="never"/><arc source="p5" target="never"/><arc source="p9" target="never"/>'
             '<arc source="never" target="p5"/><arc source="never" target="p9"/>')
    options = ["--plan", "none", "--shortcuts", "none"]
    t.run("check", ring(t, 200, rare), "--property", "live", "--plan", "none")
    assert "QuasiLiveness TRUE" in t.run("check", "m.pnml", "--queries", "QuasiLiveness", *options).stdout
    answer = t.check(ring(t, 200, rare + never), "--property", "live", "--plan", "none", status=1)
    assert "never" in answer["error"]["message"], answer["error"]
    assert "QuasiLiveness FALSE" in t.run("check", "m.pnml", "--queries", "QuasiLiveness", *options).stdout


@large
def check_liveness_does_not_test_every_transition_in_every_marking(t):
    def cost(*options):
        return instructions(t, "check", "m.pnml", "--plan", "none", *options)
    ring(t, 2000)
    assert (cost("--property", "live") - cost()) / 2000 ** 2 < 10


@large
def check_a_net_with_many_counters_can_be_simulated(t):
    """Counters of 32 bits would not fit into a state."""
    places = each(17000, '<place id="p@"/><arc source="t" target="p@"/>', "\n")
    t.file("m.pnml", f'<pnml><net id="n"><transition id="t"/>{places}</net></pnml>\n')
    assert "p0: 1 -> 2" in t.run("sim", "m.pnml", "--steps", "2").stdout


@large
def check_the_statements_of_a_sequence_are_analysed_once(t):
    """Each of the 200 statements is in the rest of the sequence of all earlier ones."""
    def cost(terms):
        step = f"x = {' + '.join(['y'] * terms)};"
        t.file("m.pml", f"byte x, y; active proctype P() {{ y = 1; atomic {{ {each(200, step)} }} }}\n")
        return instructions(t, "check", "m.pml", "--plan", "none", "--compiler", "none", "--quiet")
    per_term = (cost(21) - cost(1)) / (200 * 20)
    assert per_term < 20000, per_term


@large
def check_exchanges_under_weak_memory_are_not_cubic(t):
    def cost(n):
        locks = each(n, "atomic { a[i] == 0 -> a[i] = 1; i = 1 - i }; x = 1; a[i] = 0;")
        t.file("m.pml", f"bit a[2], x; active [2] proctype P() {{ bit i; {locks} }}\n")
        return instructions(t, "check", "m.pml", "--memory-model", "tso", "--plan", "none", "--compiler", "none",
                            "--max-states", "1", "--quiet", status=3)
    few, many = cost(30), cost(120)
    assert many < 8 * few, (few, many)


@large
def check_the_copies_of_a_wide_node_are_collected_early(t):
    """Each new value of a counter copies a node with all earlier ones, which makes 200 MiB of garbage."""
    t.file("m.pml", """chan c = [1] of { int }; int got;
        active proctype A() { int i; do :: c!i; i++ od }
        active proctype B() { do :: c?got; assert(got < 2000) od }""")
    answer = t.check("m.pml", "--engine", "symbolic", "--no-abstraction", status=1)
    assert t.is_sanitized() or answer["memory"]["peak_resident"] < 110 * MIB, answer["memory"]


@large
def check_equal_elements_in_a_table_are_formatted_once(t):
    def cost(n):
        t.file("m.pml", f"byte a[{n}], i; active proctype P() {{ do :: i < 100 -> i++ :: else -> assert(a[0]) od }}\n")
        t.run("check", "m.pml", "--plan", "none", status=1)
        return instructions(t, "trail", "m.pml", "--compiler", "none", "--table", "a")
    per_element_and_step = (cost(1010) - cost(10)) / 1000 / 200
    assert per_element_and_step < 1000, per_element_and_step


@large
def check_the_values_of_an_expression_share_one_automaton(t):
    def cost(*options):
        return instructions(t, "check", "m.pml", "--plan", "none", "--compiler", "none", "--quiet", *options)
    t.file("m.pml", "byte n; active proctype P() { n = 1 }\n")
    per_value = (cost("--values", "n") - cost()) / 256
    assert per_value < 200000, per_value


@large
def check_an_edge_of_a_graph_is_cheap(t):
    def cost(n):
        t.file("m.pml", GRID.replace("a++", f"a = (a + 1) % {n}"))
        return instructions(t, "graph", "m.pml", "--format", "aut", "--compiler", "tcc")
    per_edge = (cost(42) - cost(2)) / (40 * 256 * 2)
    assert per_edge < 5000, per_edge


def check_the_data_of_a_page_are_not_indented(t):
    t.file("m.pml", "byte n; active proctype P() { do :: n++; assert(n < 9) od }\n")
    t.run("check", "m.pml", status=1)
    page = t.run("trail", "m.pml", "--html", "-").stdout
    data = page.split('id="data">')[1].split("</script>")[0]
    assert len(json.loads(data)["run"]["counterexample"]["steps"]) == 18 and data.count("\n") == 1


if __name__ == "__main__":
    sys.exit(main(globals()))
