points:
  - No single shard can answer or commit a request that spans several, so it costs more, and can partly fail.
  - A read has to ask every shard, or use a global index. A write needs two-phase commit, or a saga.
  - Each has a price, such as waiting for the slowest shard, or exposing half-finished work.
say: For a transfer, I'd use an atomic commit, or a saga if it's fine to show it as pending.

takes:
  - question: partitioning/gift-of-coins-across-shards
  - question: partitioning/tracking-lookup-on-every-shard
