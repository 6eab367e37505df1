points:
  - All changes to one key go to one worker, which applies them one at a time.
  - That order is what replaces locks, so I can't spread one key over several threads.
  - One key can't go faster than one worker. More workers only help other keys.
say: I only get a single writer for the key I partition by, and only if one thread at a time applies its changes.

takes:
  - question: concurrency/bids-on-a-thread-pool
  - question: concurrency/sizing-a-single-writer-design
