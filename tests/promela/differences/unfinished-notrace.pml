// rule: A run that stops before the forbidden events are complete is no error.
// cairn: verified 2 1
// cairn --spin: violated invalid-end-state 2 1
// spin: 2 2 1
// note: in the middle of a notrace
chan c = [1] of { bit };
active proctype P() { c!1; end: false }
notrace { c!1; c!0 }
