points:
  - A good hash spreads many keys evenly, and sends each key to exactly one shard.
  - I check that the busiest shard can take its share, not just the average one.
  - I name where a plain hash falls short, such as resizing under modulo N, or one hot key.
say: With hash modulo N, adding or removing a server moves most keys, so I hash into fixed slots instead.

takes:
  - id: orders-outgrow-a-server
    scenario: ring?change=add
    slots: { item: order, node: server }
    situation: >-
      You're spreading 2 TB of orders over several servers, by a hash of the order number. Orders are all about the same
      size, and you only look them up by number. Later, you'll add one more server.
    ask: How does a hash find its server, and how many servers do you start with?
    controls:
      The hash picks:
        A server, modulo their number: scheme=mod
        One of 16,384 slots, each assigned to a server: scheme=slots
        A spot on a ring, with 200 random points per server: scheme=ring&v=200
        A spot on a ring, with 1 random point per server: scheme=ring&v=1
      Servers: { 4: n=4, 8: n=8 }
    require:
      - need: Adding a server moves at most a quarter of the orders.
        always: moved <= 0.25
        headline: Adding one server moves {round(100 * moved, 0)}% of the orders.
        reply: >-
          The new server needs {round(100 / (n + 1), 0)}% of the orders, but the new divisor applies to every hash, so
          {round(100 * moved, 0)}% move. Most of them go from one old server to another.
      - need: No server starts with more than 350 GB.
        always: 2000 * imbalance / n <= 350
        headline: The fullest server starts with about {10 * round(200 * imbalance / n, 0)} GB.
        reply: >-
          {if(scheme = 'ring' and v = 1, 'The hash spreads orders evenly around the ring, but one random point per
          server cuts it into very uneven pieces.', '')}{if(scheme = 'ring' and v = 1, '', 'The orders are spread
          evenly, but even a perfect hash leaves each of four servers a quarter of them.')} The fullest one has about
          {10 * round(200 * imbalance / n, 0)} GB.
    lesson: >-
      Keep the number of servers out of the formula, and give each server many small pieces. Then eight get about 250 GB
      each, and a ninth takes only its own share.
    harder:
      scenario: hot-key?exponent=1.2&shards=100&sized-for=100&headroom=15&k=4
      slots: { item: product, request: read, node: shard }
      situation: >-
        Your catalog is hashed by product ID over 100 shards, and one shard can serve 15% of all reads. A viral product
        gets 23% of them, the next one 10%, and the rest far less. A product page may be a few seconds old.
      ask: What do you do about the shard that holds the viral product?
      controls:
        You:
          Go to 1,000 shards: remedy=more-shards
          Switch to consistent hashing: remedy=ring
          Cache that product, with 90% hits: remedy=local-cache&absorbed=0.9
          Cut its record into four parts, on four shards: remedy=salt
      require:
        - need: No shard gets more reads than it can serve.
          always: within_capacity
          headline: One shard still gets {round(100 * hottest_share, 0)}% of the reads.
          reply: >-
            {if(remedy = 'ring', 'A ring changes which shard has the product', 'With more shards, each has fewer
            products')}, but every read of this one still has the same hash. Hashing spreads keys, not requests.
        - need: A read asks at most one shard.
          always: gathers = 1
          headline: Every read of the product asks {gathers} shards.
          reply: >-
            Splitting a key spreads its writes. A read now has to gather all {gathers} parts, so you've added reads.
      lesson: >-
        No hash can spread one key. If it's hot with reads, and may be a little stale, answer most of them before they
        reach the shard.

  - id: one-large-reseller
    scenario: hot-key?exponent=1.2&sized-for=100&headroom=15
    slots: { item: customer, request: write, node: shard }
    situation: >-
      You hash orders by customer ID, so that a customer's order list is on one shard. A reseller now sends 23% of all
      writes, the next customer 10%, and the rest far less. One shard can take 15% of today's writes. Assume that no two
      busy keys share a shard.
    ask: What do you do about the reseller, and how many shards do you run?
    controls:
      The reseller's orders:
        Stay under one key: remedy=none
        Get a shard of their own: remedy=dedicated
        Are split over 4 keys: remedy=salt&k=4
        Are split over 20 keys: remedy=salt&k=20
      Shards: { 100: shards=100, "1,000": shards=1000 }
    require:
      - need: No shard gets more writes than it can take.
        always: within_capacity
        headline: One shard still gets {round(100 * hottest_share, 0)}% of the writes.
        reply: >-
          {if(remedy = 'dedicated', 'The reseller has a shard to itself, and overloads it all alone.', 'Every order from
          the reseller has the same hash, so they all land on one shard, however many you have.')} Hashing spreads keys,
          not requests.
      - need: An order list reads from at most five shards.
        always: gathers <= 5
        headline: The reseller's order list reads from {gathers} shards.
        reply: >-
          The writes fit, but the hash scatters those keys, so the reseller's order list now asks {gathers} shards, and
          waits for the slowest.
    lesson: >-
      One key always lands on one shard, so a hot one has to become several keys. Reads then gather the parts, so split
      it no further than you need to.
    harder:
      scenario: hot-key?exponent=1.2&shards=100&sized-for=100&headroom=8
      situation: >-
        You hash orders by customer ID over 100 shards, and one shard can take 8% of all writes. The three largest
        customers send 23%, 10%, and 6%, and the rest add very little to any shard. You can split a customer's orders
        over several keys, but listing those orders then reads every key. Assume that no two busy keys share a shard.
      ask: Whose orders do you split, and over how many keys?
      controls:
        Split: { The largest customer: remedy=salt&hot-keys=1, The two largest: remedy=salt&hot-keys=2 }
        Keys for each: { 2: k=2, 4: k=4, 20: k=20 }
      require:
        - need: No shard gets more writes than it can take.
          always: within_capacity
          headline: One shard still gets {round(100 * hottest_share, 0)}% of the writes.
          reply: >-
            {if(k = 2, 'Half of the largest customer is still over 11% of the writes, on a shard that can take 8%.',
            'The largest customer fits, but the second largest sends 10% of the writes to one shard.')}
        - need: An order list reads from at most five shards.
          always: gathers <= 5
          headline: A large customer's order list reads from {gathers} shards.
          reply: The writes fit, but both customers' order lists now ask {gathers} shards, and wait for the slowest.
      lesson: >-
        A key is hot once its traffic exceeds a shard's capacity, so growth creates new hot keys. Split each of them,
        until its parts fit.
