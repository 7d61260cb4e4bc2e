/* n is 3 at the end. It matters only through USE, which must fail. */
byte n, unused, a[3], count[3];
chan c = [2] of { byte, byte };
proctype Child(byte given) { assert(given != 3) }
active proctype P() {
  byte x, y;
  n++; n++; n++;
  USE
}
