/* The escape has priority over the d_step, so the assertion is never executed. */
byte x;
active proctype P() { skip }
never { d_step { x == 0; assert(false) } unless { x == 0 -> do :: true od } }
