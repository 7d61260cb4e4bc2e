"""Runs searches of one model, and compares the reduced ones with the unreduced one."""
import json
import os
import re
import shlex
import subprocess

from model import Model

MAX_STATES = 3000
CLAIM_OPTIONS = {"--ltl", "--reachable", "--property"}
SECONDS = 120  # for a search of that size; only a hang takes so long
SANITIZER = re.compile(r"^.*(: runtime error: |ERROR: \w+Sanitizer)", re.M)


class Failure(Exception):
    """`kind` stays the same while a model is shrunk."""

    def __init__(self, kind, options, text):
        super().__init__(f"{kind} under {shlex.join(options)}: {text}")
        self.kind = kind


class Unusable(Exception):
    """The model is rejected or too large."""


def has_faults(answer):
    return answer["errors"] > answer["deadlocks"]


def is_cut_short(answer):
    return answer["limit"] or any("limit" in (claim.get("message") or "") for claim in answer["claims"])


def statements(answer, *keys):
    return {(s["line"], s["column"]) for key in keys for s in answer[key]}


class Searches:
    def __init__(self, cairn, folder, model, notes):
        """`notes` is a set that receives what the searches have exercised."""
        self.cairn, self.folder, self.model, self.notes = cairn, folder, model, notes
        self.known = {}
        self.writes_trails = False
        self.is_exclusive = re.search(r"\bx[rs] ", model.text) is not None

    def environment(self):
        return None

    def file_of(self, model):
        with open(os.path.join(self.folder, "m" + model.suffix), "w", encoding="utf-8") as file:
            file.write(model.text)
        return "m" + model.suffix

    def program(self, command):
        return [self.cairn, command]

    def run(self, model, command, options):
        try:
            done = subprocess.run([*self.program(command), self.file_of(model), *options], cwd=self.folder,
                                  errors="replace", capture_output=True, timeout=SECONDS, check=False,
                                  env=self.environment())
        except subprocess.TimeoutExpired:
            raise Failure("a hang", options, f"no end after {SECONDS} s") from None
        if finding := SANITIZER.search(done.stderr):  # its status is 1, like that of a violation
            raise Failure("a sanitizer's finding", options, done.stderr[finding.start():][:3000])
        if "internal error" in done.stderr or done.returncode not in (0, 1, 2, 3):
            raise Failure("an internal error", options, f"status {done.returncode}\n{done.stderr[-1500:]}")
        return done

    def search(self, options, model=None, safety=False):
        """With `safety`, the options that ask for claims are left out."""
        model = model or self.model
        own = model.options
        if safety:
            own = [word for i, word in enumerate(own) if not {word, own[i - 1]} & CLAIM_OPTIONS]
            own += ["--property", "safety" if model.suffix == ".pml" else "safety,deadlock"]
        elif "--ltl" in own and "--property" not in own:
            own = own + ["--property", "safety"]
        own = own + ["--trail", os.devnull] * (not self.writes_trails)
        done = self.run(model, "check", [*options, *own, "--json", "-", "--compiler", "tcc", "--warn", "no-spin"])
        if done.returncode == 2:
            raise Unusable("rejected: " + next(line for line in done.stderr.splitlines() if "error" in line))
        answer = json.loads(done.stdout)
        if (answer.get("audit") or {}).get("failed"):
            raise Failure("a failed audit", options, str(answer["audit"]["failed"]))
        if not answer["claims"]:  # safety alone has no list
            answer["claims"] = [{"name": None, "what": "", "verdict": answer["verdict"], "trail": answer["trail"],
                                 "error": answer["error"] and answer["error"]["kind"], "shared": False}]
        self.note(answer)
        return answer

    def reduced(self, options, model=None, safety=False):
        try:
            answer = self.search(options, model, safety)
        except Unusable as why:
            raise Failure("a refusal", options, str(why)) from None
        if answer["limit"]:
            raise Failure("a limit", options, answer["limit"])
        return answer

    def plain(self, *options, model=None, safety=False):
        key = (options, model and model.text, safety)
        if key not in self.known:
            most = MAX_STATES if safety else 4 * MAX_STATES  # a claim multiplies the states
            self.known[key] = self.search(["--max-states", str(most), *options], model, safety)
        if is_cut_short(self.known[key]):
            raise Unusable("too large")
        return self.known[key]

    def note(self, answer):
        reduced = answer["reduced"] or {}
        self.notes |= {"por:" + name for name in ("alone", "chosen", "stubborn") if reduced.get(name)}
        self.notes |= {name for name in ("merged", "cleared") if answer[name]}
        self.notes |= {"symmetry"} if (answer["symmetry"] or {}).get("applied") else set()
        self.notes |= {"shared"} if any(claim["shared"] for claim in answer["claims"]) else set()

    # ---- comparisons ----

    def all_errors(self, *check):
        """The unreduced search for safety, which goes on after errors. Any self-check of that kind serves."""
        if "safety" not in self.known or check:
            self.known["safety"] = self.plain("--keep-going", *check, safety=True)
        return self.known["safety"]

    def compare_unreached(self, options, answer, plain):
        if answer["unreached"] is None or plain["unreached"] is None:
            return
        for keys in (["unreached"], ["unreached", "never_possible"]):
            found, expected = statements(answer, *keys), statements(plain, *keys)
            if found != expected and not (answer["unreached_incomplete"] and found < expected):
                raise Failure("other unreached statements", options,
                              f"{sorted(found - expected)} too many, {sorted(expected - found)} missing")

    def compare_safety(self, options):
        """Behind a violated xr or xs, further results may be lost."""
        plain = self.all_errors()
        answer = self.reduced([*options, "--keep-going"], safety=True)
        if has_faults(answer) != has_faults(plain):
            raise Failure("other errors", options, f"{answer['errors']}, but {plain['errors']} without reduction")
        if self.is_exclusive and has_faults(plain):
            return
        if bool(answer["deadlocks"]) != bool(plain["deadlocks"]):
            raise Failure("other deadlocks", options, f"{answer['deadlocks']}, but {plain['deadlocks']} unreduced")
        self.compare_unreached(options, answer, plain)

    def self_check(self, options, otherwise):
        """A self-check needs no unreduced search. If it had nothing to test, the options `otherwise` are compared."""
        before = set(self.notes)
        answer = self.search([*options, "--keep-going", "--max-states", str(MAX_STATES)],
                             safety=not self.model.has_claims)
        if is_cut_short(answer):
            raise Unusable("too large")
        if not any(note.startswith("por:") for note in self.notes - before):
            self.compare_safety(otherwise)

    def compare_errors(self, options):
        """A search names only its first error, so each assertion that may fail is also tested without the others."""
        self.compare_safety(options)
        first, *rest = re.sub(r"^never .*", "", self.model.text, flags=re.M).split("assert(")
        for kept in range(len(rest)) if len(rest) > 1 and has_faults(self.all_errors()) else []:
            text = first + "".join(("assert(" if i == kept else "_ = (") + part for i, part in enumerate(rest))
            Searches(self.cairn, self.folder, Model(text, ".pml"), self.notes).compare_safety(options)

    def agree(self, found, expected):
        """A search for a claim ends at a fault of the model if it meets one, which depends on its order."""
        if found["verdict"] == expected["verdict"]:
            return True
        undecided = [claim for claim in (found, expected) if claim["verdict"] == "inconclusive"]
        return bool(undecided) and undecided[0]["error"] is not None and has_faults(self.all_errors())

    def compare_claims(self, options, found, expected):
        if len(found) != len(expected) or not all(self.agree(a, b) for a, b in zip(found, expected)):
            raise Failure("other verdicts", options,
                          f"{[c['verdict'] for c in found]}, but {[c['verdict'] for c in expected]} without reduction")

    def compare_verdicts(self, options, common=(), as_options=False, replays=False):
        """All properties, up to the first error of each. `common` are options of both searches."""
        model = self.model.with_formulas_as_options() if as_options else self.model
        try:
            plain = self.plain(*common, model=model if as_options else None)
        except Unusable as why:
            if as_options and str(why).startswith("rejected"):
                self.compare_formulas(common)  # fails if the formulas are accepted in the file
            raise
        self.writes_trails = replays
        answer = self.reduced([*options, *common, *["--force"] * replays], model)
        self.writes_trails = False
        self.compare_claims(options, answer["claims"], plain["claims"])
        if len(plain["claims"]) == 1:
            self.compare_unreached(options, answer, plain)
        self.notes |= {("claim " if claim["name"] else "safety ") + claim["verdict"] for claim in plain["claims"]}
        for claim in answer["claims"] if replays else []:
            if claim["trail"] and (done := self.run(model, "trail", [claim["trail"]])).returncode != 0:
                raise Failure("a trail that does not replay", options, done.stderr)

    def compare_formulas(self, common):
        """A formula means the same in the file and on the command line."""
        in_file = self.plain(*common)["claims"]
        moved = self.reduced(["--plan", "none", *common], self.model.with_formulas_as_options())["claims"]
        found, expected = ([c for c in claims if c["what"].startswith("ltl")] for claims in (moved, in_file))
        self.compare_claims(["--ltl"], found, expected)
