/* In a local's initial value, timeout is false unless the step that creates the process waited for it. */
proctype Child() { bool v = timeout; assert(!v) }
active proctype Active() { bool v = timeout; assert(!v) }
init { run Child(); timeout; run Child() }
