int i;
init {
  d_step { do :: i < 15000000 -> i++ :: else -> break od; skip };
  assert(i == 0)
}
