points:
  - The leader takes all writes, and puts them in order in its log.
  - Followers replay that log in the same order, from wherever they left off.
  - The leader doesn't wait for asynchronous followers, so they can be behind.
say: The leader confirms without waiting for asynchronous followers. They replay its log later, in the same order.

takes:
  - question: replication/a-follower-reboots
  - question: replication/two-prices-one-primary
