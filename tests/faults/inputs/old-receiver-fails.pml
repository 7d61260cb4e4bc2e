chan c = [0] of { bit };
bit open[2] = 1;
byte turn = 2;
active proctype Sender() { c!1 }
active proctype First() { c?_; assert(false) }
active proctype Second() provided (open[turn]) { end: c?_ }
