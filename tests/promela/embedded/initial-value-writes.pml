/* The initial value of a local c_state is computed as each instance starts, and may change the state. */
c_decl { int ticket; int take(void) { return ++ticket; } }
c_track "&ticket" "sizeof(int)"
c_state "int mine" "Local Clerk" "take()"
c_state "int rank" "Local Clerk" "now.started++"
byte started, served[4];
active [3] proctype Clerk() { c_code { now.served[PClerk->mine] += PClerk->rank; } }
init { assert(started == 3); assert(served[3] == 0) }
