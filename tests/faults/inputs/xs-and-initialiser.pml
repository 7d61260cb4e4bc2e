/* An initialiser may read the length of a channel in spite of xs. */
chan q = [1] of { byte };
proctype Reader() { byte n = len(q); assert(n == 1) }
active proctype Starter() { run Reader() }
active proctype Sender() { xs q; q!1; end: false }
