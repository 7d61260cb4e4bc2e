typedef Key { byte hi; byte lo }
chan c = [1] of { byte };
Key s;
proctype P(byte x) { Key own; skip }
init { STATEMENT }
