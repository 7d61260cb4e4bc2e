/* Treiber's stack for T threads, with K nodes that are reused. Hazard pointers keep a node from being
 * reused while a thread may still compare it. With BUG they are ignored, which allows the ABA error.
 * cairn test: --refines stack.pml -D K=2
 * cairn test: --refines stack.pml -D K=2 -D BUG --expect refinement=violated */
#ifndef T
#define T 2
#endif
#ifndef K
#define K 3
#endif
#define Node 1 .. K
byte top, next[K + 1], value[K + 1], hazard[T];
bool used[K + 1];
#ifdef BUG
let free(n) = !used[n];
#else
let free(n) = !used[n] && forall (t : 0 .. T-1) { hazard[t] != n };
#endif
let first(n) = free(n) && forall (m : 1 .. n-1) { !free(m) };

active [T] proctype thread() {
  byte mine, seen, v;
end: do
  :: any (w : 1 .. 2, n : Node) d_step { first(n) -> printf("%d push %d\n", _pid, w); used[n] = true; value[n] = w; mine = n };
     do
     :: next[mine] = top;
        if
        :: d_step { top == next[mine] -> top = mine; mine = 0 }; break
        :: else
        fi
     od;
     printf("%d done\n", _pid)
  :: printf("%d pop\n", _pid);
     do
     :: d_step { mine = top; hazard[_pid] = mine };
        if :: mine == 0 -> break :: else fi;
        seen = next[mine];
        if
        :: d_step { top == mine -> top = seen; seen = 0 };
           d_step { v = value[mine]; value[mine] = 0; next[mine] = 0; used[mine] = false; hazard[_pid] = 0; mine = 0 };
           break
        :: d_step { top != mine -> seen = 0; mine = 0 }
        fi
     od;
     d_step { printf("%d got %d\n", _pid, v); v = 0 }
  od
}
