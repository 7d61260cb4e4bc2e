// rule: An unreached statement is listed with its own line.
// cairn: verified 1 0
// spin: 1 1 0
// shown with: -v --plan none
// prints: pml:[0-9]+ +x = 4
// script: spin -a m.pml && cc -w -o pan pan.c && ./pan
// script prints: m.pml:5, state .*x = 4
byte x;
active proctype P() {
  end: x == 1;
  if
  :: x = 3
  :: x = 4
  fi
}
