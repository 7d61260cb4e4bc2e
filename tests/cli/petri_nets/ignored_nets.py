#!/usr/bin/env python3
"""The command line, end to end: the spellings of editors, and the content of nets that Cairn ignores.

    ignored_nets.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import sys

from harness import main

THREE = "<initialMarking><text>3</text></initialMarking>"
DOT = "<subterm><dotconstant/></subterm>"


def net(place=THREE, transition="", arc="", page="", root="", on=("", "", "", "")):
    """Tokens move from p to q. `on` has the attributes of the net, p, t and the arc from p."""
    return (f'<pnml><net {on[0]}><place id="p" {on[1]}>{place}</place><place id="q"/>'
            f'<transition id="t" {on[2]}>{transition}</transition><arc source="p" target="t" {on[3]}>{arc}</arc>'
            f'<arc source="t" target="q"/>{page}</net>{root}</pnml>')


def tool(inside, name="other"):
    return f'<toolspecific tool="{name}" version="1">{inside}</toolspecific>'


def marking(inside):
    return f"<initialMarking>{inside}</initialMarking>"


def token(value):
    return f'<token id="a" provider="b"><value>{value}</value></token>'


def term(inside):
    return f"<hlinscription><structure>{inside}</structure></hlinscription>"


def states(t, text, *words):
    return t.check(t.file("m.pnml", text), *words)["states"]["stored"]


def check_tokens_in_elements(t):
    for inside, n in ((token(3), 3), (token(0), 0), (token(1) + token(4), 5), ("<token/><token/>", 2),
                      (token("Default,3"), 3), ("<token><text>2</text><graphics/></token>", 2),
                      ('<token value="2"/>', 2), ("<text/><value>2</value>", 2), ("<text/>" + token(2), 2)):
        assert states(t, net(marking(inside))) == n + 1, inside
    assert states(t, net(marking(token(6)), arc=f"<inscription>{token(2)}{token(1)}</inscription>")) == 3
    colours = net(marking(token("Default,1") + token("Red,2")), arc=f"<inscription>{token('Red,1')}</inscription>")
    assert states(t, colours, "--invariant", "p<Default> == 1") == 3


def check_types_of_nets_and_arcs(t):
    t.file("m.pnml", net(marking(token(1)), on=('type="VIPschema.xsd"', 'provider="x"', "", "")))
    assert "warning" not in t.run("check", "m.pnml", "--invariant", "q == 0", status=1).stderr
    for kind in ("input", "output", "ordinary", "regular"):
        assert states(t, net(on=("", "", "", f'type="{kind}"'))) == 4
        assert states(t, net(arc=f'<type value="{kind}"/>')) == 4


def check_omissions_get_no_verdict(t):
    number = '<subterm><numberconstant value="2"/></subterm>'
    for text, says in (
            (net("<tokens>3</tokens>"), "'tokens' in <place>"),
            (net("", on=("", 'tokens="3"', "", "")), "'tokens' in <place>"),
            (net(marking("<label>3</label>")), "'label' in <initialMarking>"),
            (net(marking('<token color="red"/><token color="blue"/>')), "'color' in <token>"),
            (net("3"), "text '3'"),
            (net(marking(token("red"))), "no number"),
            (net(marking("<text>1</text>" + token(2))), "second value"),
            (net(marking("<text>1</text><value>2</value>")), "second value"),
            (net(marking("<text>0</text>") + THREE), "second <initialMarking>"),
            (net(THREE + "<Kapazitaet>1</Kapazitaet>"), "Kapazitaet"),
            (net(THREE + tool("<limits><capacity>3</capacity></limits>")), "tool 'other'"),
            (net(THREE + tool('<property key="initialTokens">3</property>')), "tool 'other'"),
            (net(transition=tool('<timing priority="2"/>')), "tool 'other'"),
            (net(on=("", "", 'type="immediate"', "")), "'type' in <transition>"),
            (net(arc="<inhibitor/>"), "'inhibitor' in <arc>"),
            (net(arc="<weight>2</weight>"), "'weight' in <arc>"),
            (net(arc=tool('<kind value="inhibitor"/>')), "tool 'other'"),
            (net(arc=tool("reset")), "tool 'other'"),
            (net(arc=tool("<inhibitor/>", "WoPeD")), "'inhibitor' in <toolspecific>"),
            (net(arc=tool("<weight>2</weight>", "ProM")), "'weight' in <toolspecific>"),
            (net(arc='<type value="normal"/><arctype><text>reset</text></arctype>'), "second value"),
            (net(arc="<inscription><text>1</text></inscription>", on=("", "", "", 'weight="2"')), "second value"),
            (net(arc=term("<dotconstant/><dotconstant/>")), "malformed <structure>"),
            (net(arc=term(f"<add>{DOT}<subterm/></add>")), "malformed <subterm>"),
            (net(arc=term(f"<numberof>{number}{number}{DOT}</numberof>")), "malformed <numberof>"),
            (net(page='<layer><transition id="u"/></layer>'), "'layer' in <net>"),
            (net(page='<start><entry idref="q">1</entry></start>'), "'start' in <net>"),
            (net(root='<net><place id="r"/></net>'), "second <net>")):
        report = t.check(t.file("m.pnml", text), status=3)
        assert report["verdict"] == "inconclusive" and says in report["reason"], (text, report["reason"])
    assert states(t, net(arc="<inhibitor/>"), "--underlying-net") == 4


def check_vague_names_do_not_excuse_a_meaning(t):
    for text in (net(THREE + "<token/>"), net(THREE + "<maxSize>1</maxSize>"), net(THREE + '<capacity size="1"/>'),
                 net(THREE + "<metadata><capacity>1</capacity></metadata>"), net(THREE + tool("<limit>1</limit>")),
                 net("<text>3</text>"), net("<properties><count>3</count></properties>"),
                 net(tool("<init>1</init>")), net(marking('<color name="red" count="2"/>')),
                 net(arc='<type name="inhibitor"/>'), net(arc='<inscription label="2"/>'),
                 net(arc="<label><text>2</text></label>"), net(on=("", "", "", 'style="inhibitor"')),
                 net(arc=tool("<type>double</type>")), net(arc=tool("<isRead>true</isRead>")),
                 net(arc=tool("<mult>2</mult>")), net(transition=tool('<timing eft="1" lft="2"/>')),
                 net(transition=tool("<prio>2</prio>")), net(transition="<downlink><text>go</text></downlink>"),
                 net(transition="<action>n := n + 1</action>"), net(on=("", 'kind="source"', "", ""))):
        assert t.check(t.file("m.pnml", text), status=3)["verdict"] == "inconclusive", text


def check_no_method_decides_after_an_omission(t):
    t.file("m.pnml", net(arc="<inhibitor/>"))
    for words in (["--invariant", "q == 0"], ["--reachable", "q == 1"], ["--engine", "symbolic"],
                  ["--queries", "OneSafe"], ["--property", "sound"], ["--ltl", "<> q == 3"],
                  [t.file("other.pnml", net())]):
        out = t.run("check", "m.pnml", *words, status=3).stdout
        assert "inconclusive" in out and "FORMULA" not in out, words


def check_a_resumed_search_may_ask_for_the_underlying_net(t):
    """An earlier version saves such a net without the option, as this one does a net without omissions."""
    t.file("m.pnml", net(marking("<text>200</text>")))
    t.run("check", "m.pnml", "--checkpoint", "m.ckpt,0.000001", "--max-visits", "100", status=3)
    assert t.check("m.pnml", "--resume", "m.ckpt", "--underlying-net")["states"]["stored"] == 201


def check_harmless_content_keeps_the_verdict(t):
    deep = "<a>" * 300 + "</a>" * 300
    for text in (net(THREE + '<position x="1" y="2"/><comment>no tokens yet</comment>'),
                 net(THREE + THREE),
                 net(THREE + "<name><text>p</text><odd/></name><name><text>other</text></name>"),
                 net(THREE + tool('<tokenPosition x="1"/><FillColor>red</FillColor><capacity>0</capacity><odd/>')),
                 net(THREE + tool(deep)),
                 net(transition=tool('<weight>2.5</weight><font weight="bold"/>') + "<probability>1</probability>"),
                 net(arc=tool('<points><point x="1"/></points><inhibitor>false</inhibitor>')),
                 net(on=('generator="x"', 'x="1" posY="2" label="a"', 'width="3"', 'isInhibitor="false"')),
                 net(page="<notes><note>text</note></notes><settings><speed>2</speed></settings>", root="<net/>")):
        assert states(t, text) == 4, text


def check_decorations_keep_the_verdict(t):
    for text in (net(THREE + '<background>red</background><group>a</group><index>3</index><properties/><gui x="1"/>'),
                 net(THREE + tool('<showTokens>true</showTokens><tokenColor>red</tokenColor><boundingBox x="1"/>')),
                 net('<initialMarking display="1"><text>3</text><show>true</show></initialMarking>'),
                 net(transition="<performer>Sales</performer><frequency>3</frequency><duration>2.5</duration>"),
                 net(arc='<vertices><vertex x="1" y="1"/></vertices><label><text>test</text></label>'),
                 net(arc=tool("<lineWeight>2</lineWeight><lineStyle>double</lineStyle><ready>true</ready>")),
                 net(on=("", 'cx="1" r="4" class="node" zOrder="1"', 'rotate="90" lambda="0.5"', 'fontWeight="bold"')),
                 net(page=tool('<showPriorities>true</showPriorities><showCapacity value="true"/>'))):
        assert states(t, text) == 4, text


def check_formulas_with_unread_parts(t):
    t.file("m.pnml", net())
    fires = "<is-fireable><transition>t</transition></is-fireable>"
    until = f"<all-paths><until><before><true/></before><reach>{fires}</reach>%s</until></all-paths>"
    some = "<exists-path><finally>%s</finally></exists-path>"
    for element, formula, answer in (("property", until % "", "TRUE"),
                                     ("property", until % "<strength>weak</strength>", "CANNOT_COMPUTE"),
                                     ("property", some % "<is-fireable>t</is-fireable>", "CANNOT_COMPUTE"),
                                     ("property", some % '<deadlock negated="true"/>', "CANNOT_COMPUTE"),
                                     ("query", some % fires, "CANNOT_COMPUTE")):
        t.file("f.xml", f"<property-set><{element}><id>a</id><formula>{formula}</formula></{element}></property-set>")
        out = t.run("check", "m.pnml", "--queries", "f.xml", status=0 if answer == "TRUE" else 3).stdout
        assert f"FORMULA a {answer}" in out, formula


if __name__ == "__main__":
    sys.exit(main(globals()))
