// expect: violated model-error
// also: cc
// The clause of Receiver fails only while Sender offers a message inside its atomic sequence.
chan c = [0] of { bit };
bit open[2] = 1;
byte turn;
active proctype Sender() { atomic { turn = 2; if :: c!1 :: turn = 0 fi } }
active proctype Receiver() provided (open[turn]) { end: c?_ }
