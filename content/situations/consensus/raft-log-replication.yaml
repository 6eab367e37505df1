points:
  - A follower accepts entries only if its log matches the leader's at the entry before them.
  - On a mismatch, the leader backs up to where the logs agree, and resends from there.
  - The follower ends up with the leader's log. Only uncommitted entries can be overwritten.
say: A follower rejects a request unless the previous entry matches, so one match covers everything before it.

takes:
  - question: consensus/a-longer-log-returns
  - question: consensus/an-entry-after-a-gap
