points:
  - "Hashing spreads keys evenly, but not their traffic: one key's load all lands on one shard."
  - More shards or a split can separate busy keys, but can't divide a single one.
  - For one hot key, I cache its reads, or spread its writes over several keys that readers combine.
say: A key lives on one shard, so the busiest shard gets at least the hot key's traffic.

takes:
  - question: partitioning/one-item-in-a-busy-partition
  - id: likes-on-one-creator
    situation: >-
      Like counters are hashed over 20 shards, and each shard takes 5,000 writes a second. One creator's counter gets
      20,000 a second, and its shard is overloaded. The other shards are nearly idle. Each like has to be stored right
      away, as its own write.
    ask: How do you get that shard's load down, and at what price?
    options:
      - text: Split her counter over ten shards, and add up the parts on each read.
      - text: Double the number of shards, and move half of all the counters.
        reply: Her counter is still one key on one shard, with all 20,000 writes.
      - text: Give her counter a shard of its own, and keep a routing entry for it.
        reply: That protects its neighbors, but the new shard gets four times what it can take.
      - text: Cache her counter in the app servers, and show a slightly old total.
        reply: A cache takes reads off the shard. These are writes, and each still has to reach it.
    lesson: >-
      One key can't use more than one shard, so you turn it into several. Each takes 2,000 writes a second, and readers
      have to combine them.
