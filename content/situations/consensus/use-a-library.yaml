points:
  - The consensus store decides who leads. What my process believes can be out of date.
  - "A timeout tells me nothing: the request may or may not have taken effect."
  - I act as leader only while I know that the key is mine and its lease hasn't expired.
say: etcd protects its own keys. Timeouts, missed changes, and paused clients are still my problem.

takes:
  - question: consensus/the-lease-cannot-be-renewed
  - question: consensus/the-leader-key-already-exists
