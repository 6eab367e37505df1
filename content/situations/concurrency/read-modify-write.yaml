points:
  - The value can change between my read and my write, and I'd overwrite that change.
  - I have to close that gap, or detect a change in the same step as the write.
  - A lock makes others wait for as long as I work. A version check makes the loser start over.
say: The value leaves the database here and comes back there. In between, I need a lock or a version check.

takes:
  - question: concurrency/slow-call-in-the-middle
  - question: concurrency/runbook-edited-in-two-browsers
