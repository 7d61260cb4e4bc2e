// rule: Priorities are not defined together with rendezvous.
// cairn: violated invalid-end-state 1 0
// note: even without a partner
// spin: not compiled
chan c = [0] of { byte };
active proctype P() priority 3 { c!1; skip }
active proctype Q() { c?_ }
