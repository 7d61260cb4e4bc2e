"""What the tests on random models have in common: one question about a model, what differs between ways of search, the
loop over the seeds."""

import argparse
import json
import os
import subprocess


def ask(cairn, path, words, statuses):
    """The answer as JSON; None where a limit ended the search; a text that says what is wrong."""
    done = subprocess.run([cairn, "check", path, "--keep-going", "--compiler", "tcc", "--trail", os.devnull, "--json", "-", *words],
                          capture_output=True, text=True, timeout=120, check=False)
    if "internal error" in done.stderr or "the audit has found" in done.stderr or done.returncode not in statuses:
        return done.stderr.strip()[:300] or "exit status %d" % done.returncode
    answer = json.loads(done.stdout)
    return None if answer.get("limit") else answer


class Trial:
    """A model in a file of the current folder, which stays there if two ways of search differ on it."""

    def __init__(self, path, maker, question):
        text, invariant = maker.text(), maker.invariant()
        with open(path, "w", encoding="utf-8") as f:
            f.write(text)
        self.path = path
        self.ask = lambda way: question(path, (["--invariant", invariant] if invariant else []) + way)
        self.plain = self.ask([])
        self.wrong = self.plain if isinstance(self.plain, str) else None
        self.states = [0, 0]  # plain and reduced

    def search(self, way, facts, key):
        """Whether to go on: `facts` of an answer must be those of the plain one; `key` is of the states that are counted, or None."""
        other = self.ask(way)
        if isinstance(other, str) or facts(other) != facts(self.plain):
            self.wrong = "%s: %s, not %s" % (" ".join(way), other if isinstance(other, str) else facts(other), facts(self.plain))
        elif key:
            self.states = [self.states[0] + self.plain["states"][key], self.states[1] + other["states"][key]]
        return self.wrong is None

    def end(self):
        """What differs, or None; states, plain and reduced."""
        if self.wrong is None:
            os.unlink(self.path)
        return self.wrong, self.states


def main(make, try_one, enough, languages=None):
    """`make` a model of a seed, `try_one(cairn, seed)`, each with the language behind it where there are several. A run of
    `enough` models must have fewer states with reduction."""
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    if languages:
        parser.add_argument("--language", choices=languages, default=languages[0])
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--show", type=int)
    args = parser.parse_args()
    more = [args.language] if languages else []
    if args.show is not None:
        maker = make(args.show, *more)
        print(maker.text(), maker.invariant(), sep="\n")
        return 0
    failed, all_states = 0, [0, 0]
    for seed in range(args.first, args.first + args.count):
        wrong, states = try_one(args.cairn, seed, *more)
        if wrong:
            failed += 1
            print("seed %d: %s" % (seed, wrong), flush=True)
        all_states = [a + b for a, b in zip(all_states, states)]
    print("%d models, %d failed; %d states, %d with reduction" % (args.count, failed, *all_states))
    return failed > 0 or not all_states[0] or (args.count >= enough and all_states[1] >= all_states[0])
