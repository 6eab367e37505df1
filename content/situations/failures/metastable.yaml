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
    ask: How much traffic do you give the server, and how many attempts do clients get?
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
    answer: >-
      I'd give the server 45 new requests a second, and clients two attempts. While calls fail, the load is new requests
      times attempts, so that's 90 calls a second. It fits, and the outage ends when the disk recovers. Running at 60 or
      80 looks safe, but retries push the load past 100, and then timeouts cause retries that cause more timeouts. A
      third attempt does the same. The price is a server that's more than half idle on a normal day.
    harder:
      scenario: retry-storm?load=80&attempts=2
      situation: >-
        A server can handle 100 calls a second. Above that, every call times out, and it can't shed load. It gets 80 new
        requests a second, and you can't add servers. Once in a while, a slow disk makes all calls fail for ten seconds.
        Clients need a retry for the occasional dropped packet.
      ask: How should the clients retry?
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
      answer: >-
        I'd allow one retry, within a 10% retry budget. However many calls fail, the server then gets at most 88 a
        second. That fits, so it recovers as soon as the disk does. Without a budget, 80 requests become 160 calls,
        which all time out and keep the overload going. Backoff and jitter don't fix that, because new requests keep
        arriving, and a delayed retry still comes. A rare dropped packet gets its retry, but during an outage, most
        failed requests don't.

  - id: budget-without-headroom
    scenario: retry-storm?attempts=2
    slots: { client: client, service: database }
    situation: >-
      A ten-second slowdown ended an hour ago, and your database is still down. It can handle 100 calls a second, and
      above that, every call times out. Users send 85 requests a second, and batch jobs that could run elsewhere send
      10. Each failed call is retried once.
    ask: What do you change so that it recovers on its own next time?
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
    answer: >-
      I'd cap retries at 10% of requests, and move the batch jobs. Then the worst case is 85 requests plus 10%, or about
      94 calls a second. That fits, so the overload ends with the slowdown. The budget alone isn't enough, since 95 plus
      10% is over 100. Backoff only delays the retries, and moving half the users leaves them without this database. The
      price is that the batch jobs need another home, and most failed requests get no retry during an outage.
    harder:
      scenario: retry-storm?load=95&attempts=2
      situation: >-
        Your database can handle 100 calls a second, and above that, every call times out. Users send 95 requests a
        second, and each failed call gets one retry. Sometimes, a slowdown makes all calls fail for ten seconds. You can
        put a proxy in front of the database. The proxy queues or rejects the excess calls, at almost no cost.
      ask: What do you rely on to get the database back after a slowdown?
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
      answer: >-
        I'd have the proxy reject the excess. The database then gets only what it can handle, and finishes 100 calls a
        second. That's more than the 95 new requests, so the retries die down. A 10% budget isn't enough here, because
        95 plus 10% is still over capacity. Backoff only delays the retries, and a queue makes every call wait until it
        times out. The price is another component to run, and some users get errors while the database recovers.
