/* Only Receiver receives, so xr holds. Sender may find the channel still full. */
chan q = [1] of { byte };
active proctype Sender() { q!1; { assert(false) } unless { q!2 } }
active proctype Receiver() { xr q; q?_; end: false }
