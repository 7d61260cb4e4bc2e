// rule: _pid can only be read.
// cairn: rejected
// spin: 4 4 0
chan c = [1] of { byte };
init { c!0; c?_pid }
