/* No process needs to have ended for the limit on processes, or on channels, to be exceeded. */
#ifdef CHANNELS
proctype P() { chan c[100] = [0] of { bit }; skip }
init { run P(); run P(); run P() }
#else
proctype P() { skip }
init { do :: run P() od }
#endif
