/* The specification of tickets.pml: by printed lines, or with SHOWN by a value. */
#ifdef SHOWN
show byte issued;
#define announce skip
#else
byte issued;
#define announce printf("ticket %d\n", issued)
#endif
active proctype counter() {
end: do :: d_step { issued < 4 -> announce; issued++ } od
}
