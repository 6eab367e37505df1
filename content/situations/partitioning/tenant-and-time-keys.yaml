points:
  - A tenant key keeps a customer's data together, but one tenant can outgrow its shard.
  - A time key keeps partitions small and easy to drop, but sends all new writes to one place.
  - So I lead with something that spreads the load, and then add a time bucket.
say: The series spreads the writes, and the day lets me drop old data.

takes:
  - question: partitioning/key-for-scooter-positions
  - id: key-for-a-metrics-platform
    situation: >-
      You store metrics for thousands of tenants, and the largest sends more writes than one shard can take. Each tenant
      has many small series, and a query reads one series for one day. Old data has to be deleted by dropping whole
      partitions.
    ask: What's your partition key?
    options:
      - text: The series and the day
      - text: The tenant and the day
        reply: All of the largest tenant's writes for today land on one shard, which can't take them.
      - text: The day, and nothing else
        reply: Old data is easy to drop, but every tenant's new writes go to the same partition.
      - text: The series, and nothing else
        reply: >-
          That spreads the writes, but each partition grows forever. It mixes old data with new, so you can't drop it.
    lesson: >-
      The series spreads the writes, even within the largest tenant. The day keeps partitions small, and lets you drop
      old ones whole.
