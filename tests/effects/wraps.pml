/* Only --property no-overflow finds an error here. */
byte x;
active proctype P() { x-- }
