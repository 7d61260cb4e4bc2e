// rule: A trace is a safety property here: its accept labels are reported as unchecked.
// cairn: inconclusive 2 2
// spin: 2 5 1
// asks: --property acceptance
chan c = [1] of { bit };
active proctype P() { do :: c!1; c?1 od }
trace { accept: do :: c!1 od }
