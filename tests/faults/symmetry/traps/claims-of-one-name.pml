byte w = 255; 
active [3] proctype p() { end: atomic { w == 255 -> w = _pid }; end2: false }
ltl never_0 { [] <> (w != 7) }
never { do :: skip :: w == 2 -> break od; accept: do :: w == 2 od }
