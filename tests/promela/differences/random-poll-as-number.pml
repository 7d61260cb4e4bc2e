// rule: A poll is true or false.
// cairn: verified 5 4
// note: position of the message
// spin: 5 5 1
chan c = [2] of { byte };
init { c!5; c!6; assert(c??[6] == true) }
