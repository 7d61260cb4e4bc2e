// rule: A rendezvous is one step, and its channel never holds a message.
// cairn: verified 4 3
// note: rendezvous half done
// spin: 1 1 1
chan c = [0] of { byte };
active proctype P() { c!0 }
active proctype Q() { c?eval(len(c)) }
