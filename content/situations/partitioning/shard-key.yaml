points:
  - I choose the key from the most frequent requests, so that each goes to one shard.
  - A request without the key has to ask every shard.
  - "The key has to spread the load: all the traffic for one value lands on one shard."
say: Without the shard key, a request has to ask every shard, so my frequent requests must include it.

takes:
  - id: customer-orders
    scenario: hot-key?headroom=3&sized-for=20
    slots: { item: key, request: request }
    situation: >-
      You're sharding the orders of a million customers, none of them large. Nine in ten requests list one customer's
      orders, and the rest read or write one order. Every request includes the customer's ID and country, and a quarter
      come from one country. A shard can serve 15% of all requests.
    ask: What's your shard key, and how many shards do you run?
    controls:
      Shard by a hash of:
        The order ID: keys=100000&exponent=0&scatter=0.9
        The customer ID: keys=100000&exponent=0
        The country: keys=100&exponent=1.15
      Shards:
        5: shards=5
        20: shards=20
        100: shards=100
    require:
      - need: A request asks at most two shards, on average.
        always: shards_asked <= 2
        headline: The average request asks {round(shards_asked, 1)} of the {shards} shards.
        reply: >-
          Order IDs spread the data perfectly, but a customer's orders can be anywhere. So nine in ten requests go to
          all {shards} shards, and adding shards doesn't take that load off any of them.
      - need: No shard is overloaded.
        always: within_capacity
        headline: The busiest shard gets {round(100 * hottest_share, 0)}% of the requests, and can take 15%.
        reply: >-
          {if(exponent > 0, 'Each request goes to one shard, but so does a whole country, with a quarter of your
          traffic. No number of shards splits one value of the key.', '')}{if(exponent > 0, '', 'The key spreads the
          load evenly, but a fifth of it is still more than a shard can serve.')}
    lesson: >-
      Every frequent request includes the customer's ID, so it goes to one shard. There are many customers, and none is
      large, so the load spreads over as many shards as you need.
    harder:
      scenario: hot-key?headroom=3&sized-for=20&shards=20
      situation: >-
        You're spreading shipments over 20 shards. Your orders are in another database, which is sharded by customer ID.
        Scanners and tracking pages send 98% of the requests for shipments, and know only a tracking number. The other
        2% list one customer's shipments, and know only the customer's ID.
      ask: What's the shard key for shipments?
      controls:
        Shard by a hash of:
          The customer ID, like orders: keys=100000&exponent=0&scatter=0.98
          The tracking number: keys=100000&exponent=0&scatter=0.02
          The customer ID and the tracking number: keys=100000&exponent=0&scatter=1
      require:
        - need: A request asks at most two shards, on average.
          always: shards_asked <= 2
          headline: The average request asks {round(shards_asked, 1)} of the 20 shards.
          reply: >-
            {if(scatter = 1, 'To compute a hash of both, you need both, and no request has them. Every one has to ask
            every shard.', '')}{if(scatter = 1, '', 'A scanner has no customer ID, so almost every request has to ask
            every shard.')}
      lesson: >-
        Choose each table's key from its own most frequent requests. A rare request can afford to ask every shard.

  - id: project-tasks
    scenario: hot-key?headroom=2&sized-for=20
    situation: >-
      You're sharding a task tracker. Of all requests, 97% work on one project's tasks, and name its company and
      project. The other 3% are searches across a whole company. Your largest company sends 13% of the traffic, no
      project is large, and a shard can serve 10% of all requests.
    ask: What's your shard key, and how many shards do you run?
    controls:
      Shard by a hash of:
        The company ID: keys=1000&exponent=1
        The project ID: keys=100000&exponent=0&scatter=0.03
        The task ID, which requests don't name: keys=100000&exponent=0&scatter=1
      Shards:
        8: shards=8
        20: shards=20
        100: shards=100
    require:
      - need: A request asks at most two shards, on average.
        always: shards_asked <= 2
        headline: The average request asks {round(shards_asked, 1)} of the {shards} shards.
        reply: >-
          {if(scatter = 1, 'The tasks of one project are now spread everywhere, so every request has to ask every
          shard.', '')}{if(scatter = 1, '', 'Only 3% of the requests lack the key, but each of those asks all 100
          shards. They now cause three times as much work as all the rest.')}
      - need: No shard is overloaded.
        always: within_capacity
        headline: The busiest shard gets {round(100 * hottest_share, 0)}% of the requests, and can take 10%.
        reply: >-
          {if(exponent > 0, 'Every request goes to one shard, but so does all of your largest company, and that alone is
          too much. No number of shards splits one value of the key.', '')}{if(exponent > 0, '', 'The key spreads the
          load, but an eighth of it is too much for a shard, even before the searches that go to all of them.')}
    lesson: >-
      The project is the largest unit that still spreads the load, and nearly every request names it. The searches ask
      every shard, so they cost more with each one that you add.
    harder:
      scenario: hot-key?keys=1000&exponent=1&shards=100&headroom=10&sized-for=100&k=10
      slots: { item: project, request: write }
      situation: >-
        A task tracker keeps an activity log for each project. The logs are spread over 100 shards by a hash of the
        project ID, and are rarely read. A bot makes one project send 13% of all writes, and the next busiest project
        sends 7%. A shard can take 10% of all writes.
      ask: What do you do about the busiest project?
      controls:
        The fix:
          Run ten times the shards: remedy=more-shards
          Give it a shard of its own, of the same size: remedy=dedicated
          Add one of ten random suffixes to its key: remedy=salt
          Switch to consistent hashing: remedy=ring
      require:
        - need: No shard is overloaded.
          always: within_capacity
          headline: The busiest shard gets {round(100 * hottest_share, 0)}% of the writes, and can take 10%.
          reply: >-
            That changes where the project lives, but all writes for one value of the key still land on one shard, and
            13% doesn't fit on any.
      lesson: >-
        If one value is too big for a shard, the key has to get finer. The price is that reading this log asks ten
        shards.
