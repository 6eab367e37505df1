points:
  - Retries help with brief failures, but add load just when the service is struggling.
  - In the worst case, all the retries together still have to fit in the service's capacity.
  - "Backoff alone isn't enough: retries can still arrive in waves, or multiply."
say: Up to three attempts, with exponential backoff and jitter, within a retry budget.

takes:
  - id: card-terminals
    scenario: reconnect-storm?clients=12000&capacity=1000
    slots: { client: terminal, request: login, service: login service }
    situation: >-
      A server crashes, and 12,000 card terminals lose their sessions at the same moment. The login service can handle
      1,000 logins a second. Each terminal waits before it logs in again, and doubles its delay after every failure.
    ask: How does a terminal choose its wait?
    controls:
      A terminal waits: { The full delay: reconnect=backoff, A random part of the delay: reconnect=jitter }
      The first delay: { 1 s: wait=1, 5 s: wait=5, 20 s: wait=20, 60 s: wait=60 }
    require:
      - need: The login service is never overloaded.
        always: login_keeps_up
        headline: "{peak} logins arrive in one second, and 1,000 fit."
        reply: >-
          {if(reconnect = 'backoff', 'They failed together, and they wait equally long, so all 12,000 come back in the
          same second. Backoff without jitter only moves the spike.', '')}{if(reconnect = 'backoff', '', 'Jitter spreads
          them out, but only across the delay that you give it. The first wave is still too dense, and the window only
          widens after logins have failed.')}
      - need: Every terminal is back within 30 seconds.
        always: offline <= 30
        headline: The last terminal is back after {offline} seconds.
        reply: >-
          The service is 80% idle, while a store can't take cards for up to {offline} seconds. Your window is much wider
          than this crowd needs.
    lesson: >-
      Jitter spreads the clients across the delay, so the delay has to be at least clients ÷ capacity: 12 seconds here.
      Without jitter, they return together however long they wait.
    harder:
      scenario: retry-storm?load=80&attempts=3
      slots: { client: terminal, service: server }
      situation: >-
        Card terminals send 80 new payments every second, whatever happened to the earlier ones. The server can handle
        100 calls a second, and above that, every call times out. Sometimes, it's slow for ten seconds, and all calls
        fail. Payments carry idempotency keys, and you can't do without retries.
      ask: How do the terminals retry a payment?
      controls:
        Retries:
          Two, with backoff and jitter: attempts=3&backoff=on
          Two, within a 10% retry budget: attempts=3&backoff=on&budget=10-percent
          One, with backoff and jitter: attempts=2&backoff=on
      require:
        - need: The server recovers once the slowdown is over.
          always: recovers
          headline: The slowdown is over, and no payment succeeds.
          reply: >-
            Backoff and jitter thin out a crowd of a fixed size, but here, new payments keep coming. A retry that comes
            later still comes, so the server gets {offered} calls a second.
      lesson: >-
        Under steady traffic, delaying retries doesn't reduce them. A budget does: the load stays at 88 calls a second,
        which fits.

  - id: three-layers
    scenario: retry-storm?load=30&backoff=on
    slots: { client: caller, service: database }
    situation: >-
      A read goes from the app through a gateway and a service to a database, and at least one of those three has to
      retry, with backoff and jitter. You get 30 new reads a second, and 45 at peak. The database can handle 100 calls a
      second, and above that, every call times out. Now and then, all calls fail for ten seconds.
    ask: Which layers retry, and how many attempts does each get?
    controls:
      Layers that retry: { All three: layers=3, Two: layers=2, One: layers=1 }
      Attempts at each: { 2: attempts=2, 3: attempts=3 }
    require:
      - need: Off peak, the database recovers after those ten seconds.
        always: recovers
        headline: One read becomes {amplification} calls, and the database stays down.
        reply: >-
          Each layer repeats all the attempts of the one below it, so one read becomes {amplification} calls, and 30
          become {offered}. Backoff delays them, but while new reads keep coming, just as many arrive.
      - need: It also recovers at peak.
        cases: [load=45]
        always: recovers
        headline: At peak, the database gets {offered} calls a second, and stays down.
        reply: >-
          Only one layer retries, but its {attempts} attempts turn 45 reads into {offered} calls. Retries have to fit in
          the headroom that you have at peak.
    lesson: >-
      Attempts multiply from layer to layer, so retry in one, and let the others pass the error on. Two attempts then
      make 90 calls a second at peak, which fits.
    harder:
      scenario: retry-storm?load=70&layers=3&backoff=on
      situation: >-
        Reads pass through three layers to a database: an app, a gateway, and a service. All three have to retry, with
        backoff and jitter, under one shared policy. You get 70 new reads a second. The database can handle 100 calls a
        second, and above that, every call times out. Sometimes, all calls fail for ten seconds.
      ask: Which retry policy do you set for the three layers?
      controls:
        Every layer makes:
          3 attempts: attempts=3
          3 attempts, within a 10% retry budget: attempts=3&budget=10-percent
          2 attempts: attempts=2
      require:
        - need: The database recovers after those ten seconds.
          always: recovers
          headline: One read becomes {amplification} calls, and the database stays down.
          reply: >-
            With {attempts} attempts at each of three layers, every read becomes {amplification} calls. That's {offered}
            a second, for a database that can handle 100.
      lesson: >-
        Budgets multiply too, but 1.1 × 1.1 × 1.1 is only a third more. That's 93 calls a second, which just fits.
