points:
  - I first find what's at its limit, because a split helps only if it divides that load.
  - More writes take more servers, each with its own part of the data.
  - The busiest server sets the limit, so the load has to spread evenly.
say: First an index, a cache, and read replicas. I'd shard once the writes or the data outgrow one server.

takes:
  - question: partitioning/a-server-per-group-of-tables
  - question: partitioning/sixteen-partitions-one-server
