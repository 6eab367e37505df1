points:
  - All changes to one key go to one worker, which applies them one at a time.
  - That order is what replaces locks, so I can't spread one key over several threads.
  - One key can't go faster than one worker. More workers only help other keys.
say: I only get a single writer for the key I partition by, and only if one thread at a time applies its changes.

takes:
  - question: concurrency/bids-on-a-thread-pool
    answer: >-
      The thread pool is the cause. Kafka delivers an auction's bids in order, but then two threads can work on that
      auction at once. Both read the same highest bid, both find theirs higher, and the last write wins, even if it's
      the lower bid. Delivery order isn't the problem, because a late low bid would just be turned down. I'd pick the
      thread by hashing the auction ID, so that each auction has a single writer. The cost is that one auction can't go
      faster than one thread.
  - question: concurrency/sizing-a-single-writer-design
    answer: >-
      I'd measure the few busiest accounts, second by second. At 2 ms each, a worker handles 500 updates a second, and
      the average load takes 200 of those. So one account that keeps sending more than 300 overloads its worker, and
      10,000 other accounts wait behind it. The 40% assumes an even spread, and a p99 or a test with random accounts
      would hide that one account. More workers can't split it, either. If it's too busy, I'd have to batch its updates,
      or give it a worker of its own.
