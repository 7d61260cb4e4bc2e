/* Each claim is violated by just one position of `p = 1` among the local steps. WAIT lets it
 * follow all runs, so that it has a stutter closure. */
#define WAIT do :: true :: p == 2 -> break od
byte p;
active proctype P() { p = 1; end: false }
active proctype Q() { byte x; x = 1; x = 2; x = 3; end: false }
never at_once { if :: !p; p :: WAIT fi }
never late { if :: !p; !p; !p; !p; p :: WAIT fi }
never too_late { if :: !p; !p; !p; !p; !p; p :: WAIT fi }
