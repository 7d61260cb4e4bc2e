/* The specification of a stack for T threads, which treiber.pml refines (docs/tasks/refinement.md).
 * Each call takes effect in one step between its two lines. 0 stands for empty.
 * cairn test: --no-deadlock */
#ifndef T
#define T 2
#endif
#ifndef K
#define K 3
#endif
byte item[K], size;
active [T] proctype thread() {
  byte v;
end: do
  :: any (w : 1 .. 2) d_step { printf("%d push %d\n", _pid, w); v = w };
     d_step { size < K -> item[size] = v; size++; v = 0 };
     printf("%d done\n", _pid)
  :: printf("%d pop\n", _pid);
     d_step { if :: size > 0 -> size--; v = item[size]; item[size] = 0 :: else fi };
     d_step { printf("%d got %d\n", _pid, v); v = 0 }
  od
}
