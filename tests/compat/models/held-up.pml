/* Once the alarm offers its message, the worker may be left before "tidy = 1". */
chan siren = [0] of { bit };
bit raised, begun;
active proctype Alarm() priority 2 { raised; end: siren!1 }
active proctype Worker() { byte tidy; begun = 1; tidy = 1; tidy = 2; end: false }
active proctype Guard() { byte t; t++; t++; begun == 1; raised = 1; end: false }
active proctype Clock() { short t; end: do :: d_step { begun && t < 400 -> t++ } od }
