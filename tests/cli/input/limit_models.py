"""For each limit of docs/reference/limits.md, a function that makes an input of size n.

It returns the text of a Promela model, or a dict of files whose first is the model, with further options under "".
Unless its name says otherwise, the model has no error, and its assertion depends on the last of the n things.
"""

WHEEL = "byte x; active proctype P() { do :: x = (x + 1) % 4 od }\n"


def each(n, pattern, between=" "):
    return between.join(pattern.replace("@", str(i)) for i in range(n))


def body(text, declarations="byte x = 1;"):
    return f"{declarations}\nactive proctype P() {{ {text} }}\n"


# ---- all models ----

def state_bytes(n):
    return body(f"b[{n - 40003}] = 7; assert(b[{n - 40003}] == 7)", f"byte a[40000], b[{n - 40002}];")


def state_bytes_by_run(n):
    return f"byte a[{n - 30003}]; proctype Q() {{ byte b[30000]; b[29999] = a[0] }} init {{ run Q() }}\n"


def actions(n):
    """Each pair of a send and a receive is an action."""
    sends, receives, rest = 1024, n // 1024, n % 1024
    return {"m.dve": "channel c;\n"
            f"process P {{ state a, b; init a; trans {each(sends, 'b -> b { sync c!; }', ', ')}; }}\n"
            f"process Q {{ state a, b; init a; trans {each(receives, 'b -> b { sync c?; }', ', ')}"
            f"{each(rest, ', b -> b {}', '')}; }}\nsystem async;\n"}


def threads(n):
    return {"m.pml": WHEEL, "": ["--threads", str(n)]}


# ---- Promela ----

def dimensions(n):
    return body(f"a{'[0]' * n} = 7; assert(a{'[0]' * n} == 7)", f"byte a{'[1]' * n};")


def outcomes(n):
    choice = f"if :: select (x : 0 .. 1023); select (y : 0 .. 1023) :: {n} > 1048576 -> x = -1 fi"
    return body("short own = x; assert(own < 1024 && y < 1024)", f"short x, y; initially {{ {choice} }}")


def recursive_calls(n):
    return body(f"assert(!down({n}))", "let down(k) = k > 1 && down(k - 1);")


def shared_values(n):
    """The quantifier is one too."""
    total = f"sum (i : 2 .. {n}) {{ twice(g + g + g + g + g + g + g + g + i) }}"
    return body(f"g = 1; assert({total} > 0)", "byte g; let twice(x) = x + x;")


def active_processes(n):
    return f"active [{n}] proctype P() {{ end: _pid == {n - 1} -> assert(_nr_pr == {n}) }}\n"


def run_processes(n):
    return ("proctype Q() { end: false }\n"
            f"init {{ short i; atomic {{ do :: i < {n - 1} -> run Q(); i++ :: else -> break od }}; "
            f"assert(_nr_pr == {n}) }}\n")


def global_channels(n):
    return body(f"c[{n - 1}]!7; c[{n - 1}]?7", f"chan c[{n}] = [1] of {{ byte }};")


def run_channels(n):
    return (f"chan c[{n - 2}] = [1] of {{ byte }};\n"
            "proctype Q() { chan d[2] = [1] of { byte }; d[1]!7; d[1]?7 }\ninit { run Q() }\n")


def open_choices(n, width=1):
    """Each turn of the loop leaves its second option open."""
    return body(f"atomic {{ do :: i < {n} -> break :: i < {n} -> i++ :: else -> break od; i = 0 }}; assert(!pad[0])",
                f"short i; byte pad[{width}];")


def open_choices_in_wide_states(n):
    return open_choices(n, 20000)


def joined_states(n):
    """Two paths meet in each of n states. The vector is so long that 32 states are remembered, two for each turn."""
    return {"m.pml": body(f"atomic {{ do :: i < {n} -> if :: y = 1 :: y = 2 fi; y = 0; i++ :: else -> break od }}; "
                          f"assert(i == {n} && !pad[0])", "short i; byte y, pad[60000];"), "": ["--reduce", "join"]}


def proctypes(n):
    return each(n - 1, "proctype Q@() { assert(_pid == 1) }", "\n") + f"\ninit {{ run Q{n - 2}() }}\n"


def mtype_names(n):
    return body(f"v = m0; assert(v == {n}); v = m{n - 1}; assert(v == 1)",
                f"mtype = {{ {each(n, 'm@', ', ')} }}; mtype v;")


def array_elements(n):
    """With the process, the state vector is full."""
    return f"byte a[{n}]; active proctype P() {{ do :: a[{n - 1}] = 7; assert(a[{n - 1}] == 7) od }}\n"


def channel_capacity(n):
    return body("c!7; c?7", f"chan c = [{n}] of {{ byte }};")


def message_fields(n):
    """Through a buffer, a poll, a sorted send, a channel that is a parameter, and a rendezvous."""
    values, targets = each(n - 1, "1", ", "), each(n - 1, "_", ", ")
    return (f"chan c = [2] of {{ {each(n, 'byte', ', ')} }}; chan r = [0] of {{ {each(n, 'byte', ', ')} }};\n"
            f"proctype Q(chan from) {{ byte v; from?[{values}, 7]; from?{targets}, v; r!{values}, v }}\n"
            f"init {{ byte w; c!!{values}, 7; run Q(c); r?{targets}, w; assert(w == 7) }}\n")


def parameters(n):
    return (f"proctype Q(byte {each(n, 'v@', ', ')}) {{ assert(v0 == 0 && v{n - 1} == {(n - 1) % 256}) }}\n"
            f"init {{ run Q({', '.join(str(i % 256) for i in range(n))}) }}\n")


def name_bytes(n):
    return body(f"{'v' * n}++; assert({'v' * n} == 1)", f"byte {'v' * n};")


def operators(n):
    return body(f"y = x{' + x' * n}; assert(y == {n + 1})", "byte x = 1; short y;")


def nested_statements(n):
    return body("if :: " * n + "x++" + " fi" * n + "; assert(x == 2)")


def nested_parentheses(n):
    return body("y = " + "(x + " * n + "x" + ")" * n + f"; assert(y == {n + 1})", "byte x = 1; short y;")


def nested_unary_operators(n):
    return body("y = " + "~ " * n + f"x; assert(y == {-2 if n % 2 else 1})", "byte x = 1; short y;")


def nested_macro_calls(n):
    return "#define F(a) a\n" + body("assert(" + "F(" * (n + 1) + "x" + ")" * (n + 1) + ")")


def chained_macros(n):
    return "#define M0 x\n" + "".join(f"#define M{i + 1} M{i}\n" for i in range(n)) + body(f"assert(M{n})")


def nested_inlines(n):
    return ("byte x;\ninline f0() { x++ }\n" + "".join(f"inline f{i}() {{ f{i - 1}() }}\n" for i in range(1, n)) +
            body(f"f{n - 1}(); assert(x == 1)", ""))


def if_parentheses(n):
    return "#if " + "(" * n + "1" + ")" * n + "\n" + body("assert(x)") + "#endif\n"


def if_unary_operators(n):
    return "#if " + "- " * n + "1\n" + body("assert(x)") + "#endif\n"


def if_conditionals(n):
    return "#if " + "0 ? 0 : " * n + "1\n" + body("assert(x)") + "#endif\n"


def nested_ifs(n):
    return "#if 1\n" * n + body("assert(x)") + "#endif\n" * n


def nested_includes(n):
    files = {f"{i}.h": f'#include "{i + 1}.h"\n' for i in range(1, n)}
    return {"m.pml": '#include "1.h"\n', **files, f"{n}.h": body("assert(x)")}


def includes(n):
    return {"m.pml": '#include "e.h"\n' * n + body("assert(x)"), "e.h": "\n"}


def tokens(n):
    return "active proctype P() { skip" + ";" * (n - 8) + "}\n"


def inline_tokens(n):
    """Each call counts 1,024, with its own four tokens."""
    return f"inline f() {{ skip{';' * 1017} }}\n" + body("f();" * 2047 + ";" * (n - 2 ** 21 + 1013), "")


def moved_tokens(n):
    """Each use moves its argument, which is then dropped, and two more tokens."""
    return "#define F(a)\n" + f"F({'; ' * 4094})\n" * 1023 + f"F({'; ' * (n - 1023 * 4096 - 2)})\n" + body("assert(x)")


# ---- the symbolic engine ----

def levels(n):
    """Each place has a level. One transition empties them all."""
    return {"m.pnml": '<pnml><net id="n"><transition id="t"/>' + each(
        n, '<place id="p@"><initialMarking><text>2</text></initialMarking></place><arc source="p@" target="t"/>',
        "\n") + "</net></pnml>\n"}


def values_of_a_level(n):
    return {"m.dve": f"int x; process P {{ state a; init a; trans a -> a {{ guard x != {wrap(n - 1)}; "
            "effect x = x + 1; }; } system async;\n"}


def counter_beside_dials(n):
    """The counter takes n values. Each of four dials turns while the next one is not at its last position."""
    return (f"short x; active proctype C() {{ do :: d_step {{ x = (x + 1) % {n}; assert(x >= 0) }} od }}\n"
            + each(5, "byte d@;", "\n") + "".join(
                f"\nactive proctype P{i}() {{ do :: d_step {{ d{i + 1} < 4 -> d{i} = (d{i} + 1) % 5; "
                f"assert(d{i} < 5) }} od }}" for i in range(4)))


def wrap(value):
    return (value + 32768) % 65536 - 32768


def delayed(n, *options):
    """One process stores to an array of n elements, and another loads from it."""
    return {"m.pml": f"byte a[{n}];\nactive proctype P() {{ a[0] = 1 }}\nactive proctype Q() {{ assert(a[0] <= 1) }}\n",
            "": ["--delayed", "a", *options]}


def delayed_elements(n):
    return delayed(n, "--memory-model", "tso")


def delayed_elements_with_views(n):
    return delayed(n, "--memory-model", "ra")


def processes_with_views(n):
    made = delayed(1, "--memory-model", "ra")
    made["m.pml"] += f"active [{n - 2}] proctype Idle() {{ end: false }}\n"
    return made


def buffer_entries(n):
    return delayed(1, "--memory-model", "tso", "--buffer", str(n))


def place_tokens(n):
    return {"m.pnml": f'<pnml><net id="n"><place id="p"><initialMarking><text>{n - 1}</text></initialMarking></place>'
            '<place id="q"><initialMarking><text>1</text></initialMarking></place><transition id="t"/>'
            '<arc source="q" target="t"/><arc source="t" target="p"/></net></pnml>\n'}


def d_step_steps(n):
    return body(f"d_step {{ {'i = 0; ' * (n % 2)}do :: i < {n // 2 - 1} -> i++ :: else -> break od; i = 0 }}", "int i;")


# ---- formulas and automata ----

def with_formula(text):
    return {"m.pml": WHEEL, "": ["--ltl", text]}


def formula_bytes(n):
    return with_formula("[]" + " " * (n - 9) + "(x < 4)")


def formula_nesting(n):
    return with_formula("[] " * n + "(x < 4)")


def formula_nesting_of_next(n):
    return with_formula("X " * n + "(x < 4)")


def formula_parentheses(n):
    return with_formula("(" * (n - 1) + "[] (x < 4)" + ")" * (n - 1))


def block_nesting(n):
    return WHEEL + "ltl f { " + "[] " * (n - 1) + "(x < 4) }\n"


def block_nesting_of_next(n):
    return WHEEL + "ltl f { " + "X " * (n - 1) + "(x < 4) }\n"


def propositions(n):
    return with_formula(each(n, "[] (x != 10 + @)", " && "))


def block_propositions(n):
    return WHEEL + "ltl f { " + each(n, "[] (x != 10 + @)", " && ") + " }\n"


def premises(n):
    """The conclusion has no proposition to spare, so no premise can be translated with it."""
    groups = [" && ".join(f"[] <> (x != 100 + {i})" for i in range(k, min(k + 32, n))) for k in range(0, n, 32)]
    return WHEEL + "ltl f { ((" + ") && (".join(groups) + ")) -> (" + each(64, "[] (x != 10 + @)", " && ") + ") }\n"


def fair_conditions(n):
    return (f"bool done; active proctype P() {{ do :: any (i : 1 .. {n}) fair done = true od }}\n"
            "ltl f { <> done }\n")


def eventualities(n):
    """The negation has n of them, over fewer propositions. Under `&&`, they are no premises."""
    many = " || ".join(f"<> [] {'!' * (i % 2)}(x != 10 + {i // 2})" for i in range(n))
    return with_formula(f"({many}) && x != 9")


def automaton_states_of_formula(n):
    """The negation remembers its last k letters, and whether it has seen a 7: 2^(k + 1) states."""
    return with_formula("!([] ((x == 9) -> " + "X " * ((n - 1).bit_length() - 1) + "(x == 8)) && <> (x == 7))")


def with_automaton(states, propositions, acceptance, edges):
    """The automaton accepts no run of the wheel, in which all its propositions are false."""
    names = each(propositions, '"x == 10 + @"')
    return {"m.pml": WHEEL, "": ["--claim", "a.hoa"],
            "a.hoa": f"HOA: v1\nStates: {states}\nStart: 0\nAP: {propositions} {names}\n"
                     f"Acceptance: {acceptance}\n--BODY--\n{edges}\n--END--\n"}


def hoa_propositions(n):
    return with_automaton(1, n, "1 Inf(0)", f"State: 0 [{n - 1}] 0 {{0}}")


def hoa_implicit_propositions(n):
    """Only the letter in which all hold leads to the accepting state."""
    return with_automaton(3, n, "1 Inf(0)", "State: 0 " + "1 " * (2 ** n - 1) + "2\nState: 1\nState: 2 [t] 2 {0}")


def hoa_sets(n):
    return with_automaton(1, 1, f"{n} " + each(n, "Inf(@)", " & "), "State: 0 " + each(n, "[0] 0 {@}"))


def hoa_states(n):
    return with_automaton(n, 1, "1 Inf(0)", "\n".join(f"State: {i} [t] {i + 1}" for i in range(n - 1)) +
                          f"\nState: {n - 1} [0] 0 {{0}}")


def hoa_edges(n):
    return with_automaton(1024, 1, "1 Inf(0)", "\n".join(
        f"State: {i} " + " ".join(f"[0] {(i + k + 1) % 1024}{' {0}' * (i == 0)}"
                                  for k in range(n // 1024 + (i < n % 1024))) for i in range(1024)))


def hoa_edges_of_a_state(n):
    """Each leads to a state that repeats a letter of its own."""
    letter = {i: "&".join("!" * (1 - (i >> k & 1)) + str(k) for k in range(11)) for i in range(1, n + 1)}
    return with_automaton(n + 1, 11, "1 Inf(0)", "State: 0 " + " ".join(f"[{letter[i]}] {i}" for i in letter) +
                          "".join(f"\nState: {i} [{letter[i]}] {i} {{0}}" for i in letter))


def hoa_terms(n):
    pairs = [f"(Fin({a}) & Inf({20 + b}))" for a in range(20) for b in range(20)]
    return with_automaton(1, 1, "40 " + " | ".join(pairs[:n]), "State: 0 [0] 0 {20}")


def hoa_streett_pairs(n):
    return with_automaton(1, 1, f"{2 * n} " + " & ".join(f"(Fin({2 * i}) | Inf({2 * i + 1}))" for i in range(n)),
                          "State: 0 [0] 0 {0}")


def hoa_cubes(n):
    """Each cube has an atom that is true and one that is false, so the negation is small too."""
    cubes = [f"{a} & !{9 + b}" for a in range(9) for b in range(8)]
    return with_automaton(1, 17, "1 Inf(0)", f"State: 0 [{' | '.join(cubes[:n])}] 0 {{0}}")


def hoa_label_nesting(n):
    return with_automaton(1, 1, "1 Inf(0)", f"State: 0 [{'(' * n}0{')' * n}] 0 {{0}}")


def hoa_acceptance_nesting(n):
    return with_automaton(1, 1, f"1 {'(' * n}Inf(0){')' * n}", "State: 0 [0] 0 {0}")


def structure_fields(n):
    """Each element of a structure is a field."""
    return (f"typedef T {{ byte a[{n}] }}; chan c = [1] of {{ T }};\n"
            f"active proctype P() {{ T t; t.a[{n - 1}] = 7; c!t; t.a[{n - 1}] = 0; c?t; assert(t.a[{n - 1}] == 7) }}\n")


def printed_values(n):
    return body(f'printf("{"%d" * n}", {each(n, "x + @", ", ")}); assert(x)')
