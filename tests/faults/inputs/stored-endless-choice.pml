/* For size 255, initially never ends. The trail and the checkpoint of this name dropped that choice. */
byte size, i, a, b;
initially { select (size : 253 .. 255); for (i : 1 .. size) { skip } }
active proctype user() { do :: a++ :: b++ :: assert(size < LIMIT) od }
