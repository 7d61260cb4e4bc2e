// rule: A trace compares constants, however they are written.
// cairn: violated claim-violated 3 2
// cairn --spin: verified 3 2
// note: the trace compares this value
// spin: 3 3 0
chan c = [1] of { short };
init { c!5 }
trace { c!3 - 1 }
