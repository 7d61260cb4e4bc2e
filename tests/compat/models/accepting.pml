/* The label has an effect only under revision 4 of the rules. */
byte laps;
active proctype P() {
  bit own;
  do
  :: accept: own == 0 -> own = 1; own = 0; laps++
#ifdef ALARM
     assert(laps < 3)
#endif
  od
}
