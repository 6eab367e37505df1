points:
  - Failed requests are retried, so an outage raises the load.
  - If that load exceeds capacity, the overload sustains itself after the trigger is gone.
  - To recover, the load, including retries, has to drop below capacity.
say: The trigger is gone, and the retries keep it down. So I'd shed load first.

takes:
  - id: how-hot-to-run
    scenario: retry-storm
    situation: >-
      A server can handle 100 calls a second. Above that, every call times out, and it can't shed load. Once in a while,
      a slow disk makes all calls fail for ten seconds. New requests keep arriving, and clients retry right away, at
      least once.
    ask: How much traffic do you give the server, how many attempts do clients get, and why?
    controls:
      New requests a second: { 30: load=30, 45: load=45, 60: load=60, 80: load=80 }
      Attempts per request: { 2: attempts=2, 3: attempts=3 }
    require:
      - need: Once the disk is fine, the server recovers on its own.
        always: recovers
        headline: The disk is fine again, and no request succeeds.
        reply: >-
          Running at {load}% looked like headroom, but with {attempts} attempts each, the server gets {offered} calls a
          second. The cause is gone, and the timeouts now cause the retries that cause the timeouts.
      - need: The server handles at least 40 requests a second.
        always: goodput_at_end >= 40
        headline: The server recovers, to {goodput_at_end} requests a second.
        reply: It recovers, but it's 70% idle on a normal day. You've kept more headroom than one retry needs.
    lesson: >-
      While calls fail, the load is new requests × attempts. If that fits, as 45 × 2 does, the outage ends with its
      trigger, and if it doesn't, the retries keep it going.
    harder:
      scenario: retry-storm?load=80&attempts=2
      situation: >-
        Traffic has grown to 80 new requests a second, and there's no money for another server. Clients still need a
        retry for the occasional dropped packet.
      ask: How do clients retry now?
      controls:
        Clients retry:
          Once, right away: backoff=off
          Once, within a 10% retry budget: budget=10-percent
          Once, with backoff and jitter: backoff=on
      require:
        - need: Once the disk is fine, the server recovers on its own.
          always: recovers
          headline: The disk is fine again, and no request succeeds.
          reply: >-
            80 new requests and 80 retries arrive every second, so they all time out, and are retried in turn.
            {if(backoff = 'on', 'A retry that comes later still comes.', 'One retry doubles the load when you can least
            afford it.')}
      lesson: >-
        A budget caps the load at 88 calls a second, however many fail. That fits, so the loop can't sustain itself.

  - id: budget-without-headroom
    scenario: retry-storm?attempts=2
    slots: { client: client, service: database }
    situation: >-
      A ten-second slowdown ended an hour ago, and your database is still down. It can handle 100 calls a second, and
      above that, every call times out. Users send 85 requests a second, and batch jobs that could run elsewhere send
      10. Each failed call is retried once.
    ask: What do you change so that it recovers on its own next time, and why?
    controls:
      Retries:
        Leave them: backoff=off
        Add backoff and jitter: backoff=on
        Cap them at 10% of requests: budget=10-percent
      Traffic:
        Keep all of it: load=95
        Move the batch jobs: load=85
        Move them, and half the users: load=43
    require:
      - need: After a slowdown, it recovers on its own.
        always: recovers
        headline: The slowdown is over, and no request succeeds.
        reply: >-
          The trigger is gone, but {load} requests a second and their retries make {offered} calls, so they keep timing
          out. {if(budget != 'none', 'Even a budget needs headroom for the retries that it allows.', if(backoff = 'on',
          'Backoff delays each retry, but just as many arrive.', 'The retries are now the cause.'))}
      - need: It still serves all 85 user requests a second.
        always: goodput_at_end >= 85
        headline: The database recovers, to {goodput_at_end} requests a second.
        reply: >-
          Cutting the load that far breaks the loop, and it's a good way out tonight. But as a design, it leaves half
          your users without a database.
    lesson: >-
      The system recovers only if the load with its retries fits. 85 requests plus 10% do, but 95 plus 10% don't, so it
      takes both a budget and some headroom.
    harder:
      scenario: retry-storm?load=95&attempts=2
      situation: >-
        Users alone now send 95 requests a second, and they still need their one retry. You can put a proxy in front of
        the database, which queues or rejects the calls beyond its capacity at almost no cost.
      ask: What do you rely on now?
      controls:
        You rely on:
          Backoff and jitter: backoff=on
          A proxy that rejects the excess: shedding=on
          A 10% retry budget: budget=10-percent
          A proxy that queues all of the excess: shedding=off
      require:
        - need: After a slowdown, it recovers on its own.
          always: recovers
          headline: The slowdown is over, and no request succeeds.
          reply: >-
            {if(budget != 'none', 'Even within the budget,', if(backoff = 'on', 'Backoff only delays the retries, so',
            'A queue adds no capacity, and'))} {offered} calls arrive each second. They all queue and time out, which
            causes the next second's retries.
      lesson: >-
        The loop needs an overload to make every call fail. With load shedding, the database keeps finishing what it
        can, so the retries die down.
