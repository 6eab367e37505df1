points:
  - Once enough calls have failed, the breaker opens, and calls fail immediately.
  - That spares callers the wait, and gives the service room to recover.
  - After a wait, a trial call decides whether it closes again.
  - If it opens too easily, it rejects good calls. If it opens too late, it protects nothing.
say: An open breaker fails calls immediately. After each pause, a trial call checks whether the service is back.

takes:
  - id: tax-api
    scenario: circuit-breaker?rate=1
    slots: { client: app, service: tax API }
    situation: >-
      Your app calls a tax API once a second. When the API is down, calls fail instantly. It has blips of up to three
      seconds, and outages of any length. After each open period, the breaker sends one trial call, and closes if that
      works.
    ask: What opens your breaker, and how long does it stay open?
    controls:
      It opens after:
        2 failures in a row: breaker=consecutive&threshold=2
        5 failures in a row: breaker=consecutive&threshold=5
        50% of at least 5 calls in 10 s fail: breaker=ratio&threshold=5
        50% of at least 20 calls in 10 s fail: breaker=ratio&threshold=20
      It stays open for: { 1 s: open=1, 5 s: open=5, 10 s: open=10, 30 s: open=30, 60 s: open=60 }
    require:
      - need: A three-second blip doesn't open it.
        cases: [outage=3]
        always: probes_sent = 0
        headline: The breaker opens on a three-second blip.
        reply: >-
          Two failures opened it, just as the blip was ending. A breaker bets that the next calls will fail too, and
          that's too little evidence.
      - need: In a two-minute outage, at most 40 calls go out.
        cases: [outage=120]
        always: failed_calls <= 40
        headline: "{failed_calls} of 120 calls still hit the API."
        reply: >-
          {if(probes_sent = 0, 'Your breaker never opened. It wants 20 calls in 10 seconds before it judges, and this
          app only makes 10.', '')}{if(probes_sent = 0, '', 'It opened, but it sends a trial call every second. At one
          call a second, that gives the API no rest at all.')}
      - need: It closes within 15 seconds of a recovery.
        cases: [outage=6]
        always: closes_at - outage <= 15
        headline: The API is back after 6 s, and the breaker closes after {closes_at}.
        reply: >-
          The API was down for 6 seconds, and your breaker made that {closes_at}. While it's open, it makes no calls, so
          it can't notice a recovery.
    lesson: >-
      The threshold has to be more than a blip produces, and within what your traffic can reach. The open time is both
      the rest that the service gets, and how long its recovery can go unnoticed.
    harder:
      scenario: circuit-breaker?rate=4
      situation: >-
        Your app calls a tax API four times a second, through a circuit breaker. When the API is down, calls fail
        instantly. It has blips of up to three seconds, and outages of any length. After each open period, the breaker
        sends one trial call, and closes if that works.
      ask: What opens your breaker, and how long does it stay open?
      controls:
        It opens after:
          5 failures in a row: breaker=consecutive&threshold=5
          10 failures in a row: breaker=consecutive&threshold=10
          50% of at least 20 calls in 10 s fail: breaker=ratio&threshold=20
        It stays open for: { 1 s: open=1, 5 s: open=5, 10 s: open=10, 30 s: open=30, 60 s: open=60 }
      require:
        - need: A three-second blip doesn't open it.
          cases: [outage=3]
          always: probes_sent = 0
          headline: The breaker opens on a three-second blip.
          reply: >-
            A blip causes 12 failures in a row, and you open after {threshold}. The more traffic you have, the shorter
            the blip that trips a fixed count.
        - need: In a two-minute outage, at most 60 calls go out.
          cases: [outage=120]
          always: failed_calls <= 60
          headline: "{failed_calls} calls still hit the API."
          reply: It opened, but a trial call every second adds up to {failed_probes} more during the outage.
        - need: It closes within 15 seconds of a recovery.
          cases: [outage=6]
          always: closes_at - outage <= 15
          headline: The API is back after 6 s, and the breaker closes after {closes_at}.
          reply: >-
            The API was down for 6 seconds, and your breaker made that {closes_at}. It can't notice a recovery while
            it's open.
      lesson: >-
        A ten-second window holds 40 calls, so it takes five seconds of failures to reach half, and a blip is too short
        for that. This rule needs enough traffic: at one call a second, it would never see 20 calls, and never open.

  - id: calls-that-hang
    scenario: circuit-breaker?breaker=consecutive&threshold=5&rate=10&threads=40
    situation: >-
      Product pages call Reviews 10 times a second, and a healthy call takes 200 ms. When Reviews is down, calls hang
      until they time out. Your breaker opens after five failures in a row. After each open period, it sends one trial
      call, and closes if that works.
    ask: What's your timeout, and how long does the breaker stay open?
    controls:
      Timeout: { 1 s: timeout=1, 2 s: timeout=2, 10 s: timeout=10, 20 s: timeout=20 }
      It stays open for: { 2 s: open=2, 10 s: open=10, 30 s: open=30, 60 s: open=60 }
    require:
      - need: It opens within 3 seconds of an outage's start.
        cases: [outage=60]
        always: opens_at <= 3
        headline: The breaker stays closed for {opens_at} seconds, while calls pile up.
        reply: >-
          A call that hangs hasn't failed yet, so your breaker saw nothing for {timeout} seconds, and let everything
          through. A breaker doesn't replace a short timeout: it depends on one.
      - need: A one-minute outage gets at most 10 trial calls.
        cases: [outage=60]
        always: failed_probes <= 10
        headline: "{failed_probes} trial calls hit Reviews while it's down."
        reply: >-
          You try again after just {open} seconds, so {failed_probes} users wait for a trial call to time out, only to
          learn that Reviews is still down.
      - need: It closes within 15 seconds of a recovery.
        cases: [outage=5]
        always: closes_at - outage <= 15
        headline: Reviews is back after 5 s, and the breaker closes after {round(closes_at, 0)}.
        reply: >-
          Reviews was down for 5 seconds, and your breaker made that {round(closes_at, 0)}. While it's open, it makes no
          calls, so it can't notice a recovery.
    lesson: >-
      A breaker only counts calls that have ended, so the timeout decides how soon it opens. The open time decides how
      often it tries, and how long a recovery can go unnoticed.
    harder:
      situation: >-
        Product pages call a vendor's Reviews service 10 times a second, and a healthy call takes 200 ms. When it's
        down, calls hang until they time out, and the vendor asks you to leave it alone. Your circuit breaker opens
        after five failures in a row. After each open period, it sends one trial call, and closes if that works.
      ask: What's your timeout, and how long does the breaker stay open?
      require:
        - need: It opens within 3 seconds of an outage's start.
          cases: [outage=60]
          always: opens_at <= 3
          headline: The breaker stays closed for {opens_at} seconds, while calls pile up.
          reply: The breaker can't count a call until it has timed out, and that takes {timeout} seconds.
        - need: A five-minute outage gets at most 12 trial calls.
          cases: [outage=300]
          always: failed_probes <= 12
          headline: "{failed_probes} trial calls hit Reviews while it's down."
          reply: >-
            With a timeout and an open period, you try every {timeout + open} seconds. That's {failed_probes} calls.
        - need: It closes within 40 seconds of a recovery.
          cases: [outage=5]
          always: closes_at - outage <= 40
          headline: Reviews is back after 5 s, and the breaker closes after {round(closes_at, 0)}.
          reply: This outage lasted only 5 seconds, and you went without reviews for {round(closes_at, 0)}.
      lesson: >-
        The fewer trial calls you send, the longer a recovery can go unnoticed. To keep short outages short, start with
        a short pause, and lengthen it after each failed trial.
