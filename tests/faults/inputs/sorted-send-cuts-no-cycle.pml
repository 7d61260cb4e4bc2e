/* The variable `to` is never the rendezvous channel, which nobody reads. */
chan unused = [0] of { byte };
chan data = [1] of { byte };
bit done;
active proctype Finish() { done = 1; end: false }
active proctype Producer() { chan to = unused; to = data; end: do :: to!!1 -> data?_ od }
ltl never_done { [] (done == 0) }
