// A condition variable, used as Spin's model extractor does. With two waiting processes, some runs never wake them.
c_state "int m" "Global"
c_state "int cv" "Global"
byte items;
inline lock() { atomic { c_expr { spin_mutex_free(&(now.m)) }; c_code { spin_mutex_lock(&(now.m)); } } }
active [2] proctype Taker() {
  byte woken;
  lock();
  do
  :: items > 0 -> break
  :: else ->
again:
     c_code { ((struct P0 *)_this)->woken = spin_cond_wait(&(now.cv), &(now.m)); };
     if :: woken == 0 -> lock(); goto again :: else fi
  od;
  items--;
  c_code { spin_mutex_unlock(&(now.m)); }
}
active [2] proctype Giver() {
  lock();
  items++;
  c_code { spin_cond_signal(&(now.cv)); spin_mutex_unlock(&(now.m)); }
}
