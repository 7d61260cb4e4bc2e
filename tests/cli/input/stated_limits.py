#!/usr/bin/env python3
"""Each limit of docs/reference/limits.md: an input at the limit is verified, and the next larger one ends as stated.

The quick part takes the cheap inputs through two configurations, and the long part all inputs through all.
"""

import json
import re
import sys
from collections import namedtuple
from pathlib import Path

import limit_models as m
from harness import huge, large, main

# `row` begins a row of the page. Beyond `n`, the check has this status and says this, or nothing changes if that is
# None.
Limit = namedtuple("Limit", "row make n status says is_slow", defaults=[False])
TOO_DEEP, NO_SETS = "nested more than 500 deep", "the explicit engine checks it"
FIELDS = "fields of a message, and parameters of a proctype"
WIDE = (m.message_fields, m.structure_fields, m.parameters)  # the interpreter and the symbolic engine take 512

LIMITS = [
    Limit("bytes in a state vector", m.state_bytes, 65536, 2, "longer than 65536 bytes", True),
    Limit("bytes in a state vector", m.state_bytes_by_run, 65536, 3, "does not fit in the state vector", True),
    Limit("actions of", m.actions, 1 << 20, 2, "more than 1048576 actions", True),
    Limit("threads", m.threads, 256, 2, "from 1 to 256"),
    Limit("live processes", m.active_processes, 255, 2, "0 to 255 processes", True),
    Limit("live processes", m.run_processes, 255, 1, "model error: too many processes", True),
    Limit("live processes", m.global_channels, 255, 2, "there may be 255"),
    Limit("live processes", m.run_channels, 255, 1, "model error: too many channels"),
    Limit("states that an atomic", m.open_choices, 4096 - 24, 3, "limit of 4096 states", True),
    Limit("states that an atomic", m.open_choices_in_wide_states, 46, 3, "limit of 64 states", True),
    Limit("states of an atomic", m.joined_states, 16, 0, None, True),
    Limit("proctypes", m.proctypes, 254, 2, "more than 254 proctypes"),
    Limit("names in an `mtype`", m.mtype_names, 255, 2, "at most 255 symbolic names"),
    Limit("array elements", m.array_elements, 65535, 2, "1 to 65535 elements", True),
    Limit("array elements", m.channel_capacity, 65531, 2, "longer than 65536 bytes", True),
    Limit("fields in a receive", m.message_fields, 1000, 2, "at most 1000 fields"),
    Limit("fields in a receive", m.structure_fields, 1000, 0, None, True),
    Limit(FIELDS, m.message_fields, 512, 0, None),
    Limit(FIELDS, m.structure_fields, 512, 0, None),
    Limit(FIELDS, m.parameters, 512, 0, None),
    Limit(FIELDS, m.printed_values, 512, 0, None),
    Limit("bytes in a name", m.name_bytes, 1000, 2, "this name has 1001 bytes"),
    Limit("operators on one path", m.operators, 1000, 2, "too many operators"),
    Limit("nesting of statements", m.nested_statements, 500, 2, TOO_DEEP),
    Limit("nesting of statements", m.nested_parentheses, 500, 2, TOO_DEEP),
    Limit("nesting of statements", m.nested_unary_operators, 500, 2, TOO_DEEP),
    Limit("nesting of statements", m.nested_inlines, 250, 2, TOO_DEEP),
    Limit("nesting in an `ltl`", m.block_nesting, 1000, 2, "too many operators"),
    Limit("nesting in an `ltl`", m.block_nesting_of_next, 1000, 2, "too many operators", True),
    Limit("nesting of macros in the arguments", m.nested_macro_calls, 200, 2, "more than 200 deep"),
    Limit("nesting of macros in the text", m.chained_macros, 10000, 2, "more than 10000 deep"),
    Limit("nesting of parentheses, unary", m.if_parentheses, 200, 2, "nested too deep"),
    Limit("nesting of parentheses, unary", m.if_unary_operators, 200, 2, "nested too deep"),
    Limit("nesting of parentheses, unary", m.if_conditionals, 200, 2, "nested too deep"),
    Limit("nesting of parentheses, unary", m.nested_ifs, 10000, 0, None),
    Limit("included files", m.nested_includes, 50, 2, "too many files"),
    Limit("included files", m.includes, 2000, 2, "too many files"),
    Limit("tokens after", m.tokens, 1 << 21, 2, "more than 2097152 tokens", True),
    Limit("tokens after", m.inline_tokens, 1 << 21, 2, "inlines expand to more than 2097152", True),
    Limit("dimensions of an array", m.dimensions, 16, 2, "at most 16 dimensions"),
    Limit("outcomes of `initially`", m.outcomes, 1 << 20, 2, "more than 1,048,576 outcomes", True),
    Limit("calls of a `let` within each other", m.recursive_calls, 100, 2, "recursion of 'down'"),
    Limit("shared calls and arguments", m.shared_values, 1 << 14, 2, "shares more than 16384", True),
    Limit("tokens moved", m.moved_tokens, 1 << 22, 2, "more than 4194304 tokens", True),
    Limit("variables and array elements", m.delayed_elements, 256, 2, "more than 256 variables"),
    Limit("variables and array elements", m.delayed_elements_with_views, 48, 2, "more than 48 variables"),
    Limit("processes, under `ra`", m.processes_with_views, 16, 2, "at most 16 processes"),
    Limit("`--buffer`", m.buffer_entries, 64, 2, "from 1 to 64"),
    Limit("bytes in a formula", m.formula_bytes, 65536, 2, "longer than 65536 bytes"),
    Limit("nesting of operators", m.formula_nesting, 1000, 2, "nests more than 1000"),
    Limit("nesting of operators", m.formula_nesting_of_next, 1000, 2, "nests more than 1000", True),
    Limit("nesting of operators", m.formula_parentheses, 1000, 2, "nests more than 1000", True),
    Limit("[fairness premises]", m.premises, 1024, 3, "more than 1024 fairness premises"),
    Limit("conditions of [stated", m.fair_conditions, 4096, 3, "more than 4,096 conditions of fairness", True),
    Limit("atomic propositions", m.propositions, 64, 3, "more than 64 different"),
    Limit("atomic propositions", m.block_propositions, 64, 3, "more than 64 different"),
    Limit("atomic propositions", m.hoa_propositions, 64, 2, "at most 64"),
    Limit("atomic propositions", m.hoa_implicit_propositions, 16, 2, "at most 16", True),
    Limit("acceptance marks", m.eventualities, 64, 3, "more than 64 eventualities", True),
    Limit("acceptance marks", m.hoa_sets, 64, 2, "more than 64 acceptance sets"),
    Limit("size of an automaton", m.automaton_states_of_formula, 4096, 3, "more than 4096 states", True),
    Limit("size of an automaton", m.hoa_states, 4096, 2, "more than 4096 states", True),
    Limit("size of an automaton", m.hoa_edges, 65536, 2, "or 65536 edges", True),
    Limit("edges from one state", m.hoa_edges_of_a_state, 1024, 2, "more than 1024 edges"),
    Limit("terms of an acceptance", m.hoa_terms, 256, 2, "more than 256 alternatives"),
    Limit("terms of an acceptance", m.hoa_streett_pairs, 8, 2, "more than 256 alternatives"),
    Limit("cubes in a HOA label", m.hoa_cubes, 64, 2, "too complex"),
    Limit("nesting in a HOA", m.hoa_label_nesting, 500, 2, "nested too deeply"),
    Limit("nesting in a HOA", m.hoa_acceptance_nesting, 500, 2, "nested too deeply"),
]
# These bind only the symbolic engine.
SYMBOLIC_LIMITS = [
    Limit("levels of a diagram", m.levels, 65535, 3, "limit of 65,535", True),
    Limit("values of a level", m.values_of_a_level, 65535, 3, "limit of 65,535", True),
    Limit("tokens in a place", m.place_tokens, 2 ** 31 - 1, 0, NO_SETS),
    Limit("steps of one `d_step`", m.d_step_steps, 2 ** 24 + 1, 0, NO_SETS, True),
]
BEYOND_TEST_MACHINES = ["states with `--cycles owcty`", "nodes of the sets"]
ELSEWHERE = ["with `--refines`"]  # in refinement.py

ENGINES = {"plain": ["--engine", "explicit"], "reduced": ["--reduce", "auto"], "symbolic": ["--engine", "symbolic"]}
FEW = [("tcc", "reduced"), ("none", "symbolic")]
ALL = [(compiler, engine) for compiler in ("tcc", "cc", "none") for engine in ENGINES]


def command(t, limit, n, compiler, engine):
    """Writes the input. An option of its own replaces the engine's, and a net needs no compiler."""
    made = limit.make(n)
    files = {"m.pml": made} if isinstance(made, str) else dict(made)
    own = files.pop("", [])
    for name, text in files.items():
        t.file(name, text)
    model = next(iter(files))
    options = [] if ENGINES[engine][0] in own else ENGINES[engine]
    return ["check", model, *own, *options, *([] if model.endswith(".pnml") else ["--compiler", compiler])]


def try_limit(t, limit, compiler, engine):
    for n in (limit.n, limit.n + 1):
        words = command(t, limit, n, compiler, engine)
        done = t.run(*words, "--json", "-", status=None)
        status, says = (0, None) if n == limit.n else (limit.status, limit.says)
        if engine == "symbolic" and limit.row == "states that an atomic":  # its stepper holds none
            status, says = 0, None
        if limit.make in WIDE and n > 512 and status != 2 and (compiler == "none" or engine == "symbolic"):
            status, says = 2, "has more than 512 values"
        where = f"{limit.make.__name__}({n}) with {compiler}, {engine}: status {done.returncode}: {done.stderr[:300]}"
        assert done.returncode == status and (says or "") in done.stdout + done.stderr, where
        assert "internal error" not in done.stderr, where
        if n == limit.n and status == 0 and engine == "symbolic":
            assert json.loads(done.stdout)["engine"] == "symbolic", where


def try_limits(t, ways, with_slow):
    problems = []
    for limit in LIMITS + SYMBOLIC_LIMITS:
        for compiler, engine in ways:
            if limit.make is m.actions and (compiler == "cc" or engine == "reduced"):
                continue  # a million actions take the system compiler and the audit many minutes
            if (with_slow or not limit.is_slow) and (engine == "symbolic" or limit in LIMITS):
                try:
                    try_limit(t, limit, compiler, engine)
                except AssertionError as problem:
                    problems.append(str(problem))
    assert not problems, "\n".join(problems)


def check_each_row_of_the_page_has_an_input(t):
    page = (Path(t.source) / "docs" / "reference" / "limits.md").read_text()
    rows = re.findall(r"(?m)^\| (?!Quantity|---)(.*) \|$", page[page.index("## All models"):])
    known = [limit.row for limit in LIMITS + SYMBOLIC_LIMITS] + BEYOND_TEST_MACHINES + ELSEWHERE
    assert not [row for row in rows if not row.startswith(tuple(known))]
    assert not [start for start in known if not any(row.startswith(start) for row in rows)]


@large
def check_cheap_limits(t):
    try_limits(t, FEW, with_slow=False)


@huge
def check_all_limits(t):
    t.need("cc")
    try_limits(t, ALL, with_slow=True)


def check_the_levels_of_an_engine_without_a_thread(t):
    t.environment["CAIRN_SYMBOLIC"] = "inline"
    try_limit(t, Limit("levels of a diagram", m.levels, 1500, 3, "the symbolic engine's limit"), "none", "symbolic")


@huge
def check_the_values_of_a_level_beside_the_explicit_search(t):
    t.environment.update(CAIRN_CPUS="2", CAIRN_SYMBOLIC="first", CAIRN_SCALE="100")
    for n, engine in (4096, "symbolic"), (4097, "explicit"):
        answer = t.check(t.file("m.pml", m.counter_beside_dials(n)), "--no-abstraction")
        assert (answer["engine"], answer["states"]["stored"]) == (engine, n * 5**4), n


def check_wide_messages_and_calls_need_only_libtcc(t):
    """The trail shows the last field, which the code logs apart from the first ones."""
    t.file("m.pml", m.message_fields(300).replace("w == 7", "w != 7"))
    t.run("check", "m.pml", "--compiler", "tcc", "--reduce", "auto", status=1)
    shown = [t.run("trail", "m.pml", "--compiler", compiler, "--json", "-").stdout for compiler in ("tcc", "none")]
    assert shown[0] == shown[1] and "w = 7" in t.run("trail", "m.pml").stdout
    t.file("m.pml", m.parameters(260))
    assert t.check("m.pml", "--compiler", "tcc", "--engine", "symbolic")["compiler"] == "tcc"


def check_a_chart_has_a_column_for_each_process(t):
    t.file("m.pml", "byte turn; active [255] proctype P() { d_step { turn == _pid -> turn++ }; assert(_pid < 254) }\n")
    t.run("check", "m.pml", "--plan", "none", "--order", "dfs", status=1)
    t.run("trail", "m.pml", "--svg", "m.svg")
    assert len(set(re.findall(r"P\[\d+\]", (t.folder / "m.svg").read_text()))) == 255


if __name__ == "__main__":
    sys.exit(main(globals()))
