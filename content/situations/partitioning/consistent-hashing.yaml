points:
  - Servers and keys are hashed onto a ring, and each key belongs to the next server clockwise.
  - Adding or removing a server moves only that server's share of the keys.
  - Many points per server even out the shares, and spread a change over all the other servers.
say: Each key belongs to the next point clockwise, so only the keys just before an added or removed point move.

takes:
  - question: partitioning/one-of-ten-leaves-the-ring
  - question: partitioning/doubling-a-cache-ring
