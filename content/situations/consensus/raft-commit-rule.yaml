points:
  - An entry from an earlier term can still be overwritten, even if a majority has it.
  - That's because a node whose last entry has a later term can still win an election.
  - Once an entry of the leader's own term is on a majority, it commits everything before it, too.
  - No server applies or confirms an entry until it's committed.
say: Once an entry from the current term is on a majority, it's committed, and so is everything before it.

takes:
  - question: consensus/copies-of-the-empty-entry
  - question: consensus/old-term-entry
