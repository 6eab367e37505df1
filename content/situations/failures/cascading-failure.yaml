points:
  - A failure spreads when it overloads healthy servers, or ties up the callers that wait for it.
  - Waiting longer or retrying more makes that worse.
  - I limit how much load or waiting one failure can cause, and fail the excess fast.
  - I give up some requests early, so that the rest keep working.
say: Each dependency has its own pool and a deadline. If recommendations are slow, checkout still works.

takes:
  - id: reviews-hangs
    scenario: circuit-breaker?rate=10&outage=60&threshold=5&open=10
    situation: >-
      Your app gets 10 product pages and 10 checkouts a second, on one thread pool that you can't split. Each normally
      takes 200 ms. Only product pages call Reviews, which now hangs for a minute. Your library's breaker opens after
      five calls in a row have timed out, and tries one every 10 seconds.
    ask: How do you keep this from taking down Checkout?
    controls:
      Timeout for Reviews: { 2 s: timeout=2, 5 s: timeout=5, 10 s: timeout=10, 20 s: timeout=20 }
      Threads: { 40: threads=40, 80: threads=80 }
      Circuit breaker: { "Off": breaker=none, "On": breaker=consecutive }
    require:
      - need: Checkout never waits for a thread.
        always: threads_last
        headline: Calls to Reviews hold every thread, and Checkout stalls.
        reply: >-
          Checkout never calls Reviews, but 10 calls a second that hang for {timeout} seconds need {rate * timeout}
          threads, and you have {threads}. {if(breaker = 'none', 'The failure spreads through the pool that they
          share.', 'The pool is full before the breaker has seen its first timeout.')}
      - need: At most 100 calls hit Reviews while it's down.
        always: failed_calls <= 100
        headline: "{failed_calls} calls pile onto Reviews while it's down."
        reply: >-
          Checkout survives, but you sent {failed_calls} calls to a service that's already stuck. A timeout protects the
          caller, and takes no load off the service.
    lesson: >-
      A slow dependency holds rate × timeout threads, and that has to fit in the pool with room to spare. The timeout
      keeps the failure from spreading to you, and the breaker gives Reviews room to recover.
    harder:
      scenario: circuit-breaker?rate=50&outage=60&threshold=5&open=10
      situation: >-
        During a sale, your app gets 50 product pages and 50 checkouts a second, on one thread pool that you can't
        split. Each normally takes 200 ms. Only product pages call the Reviews service, which hangs for a minute. Your
        library's circuit breaker opens after five calls in a row have timed out, and then tries one call every 10
        seconds.
      ask: How do you keep Reviews from taking down Checkout?
      controls:
        Timeout for Reviews: { 1 s: timeout=1, 2 s: timeout=2, 5 s: timeout=5 }
        Threads: { 40: threads=40, 80: threads=80, 160: threads=160 }
        Circuit breaker: { "Off": breaker=none, "On": breaker=consecutive }
      require:
        - need: Checkout never waits for a thread.
          always: threads_last
          headline: Calls to Reviews hold every thread, and Checkout stalls.
          reply: >-
            At 50 calls a second, a {timeout}-second timeout ties up {rate * timeout} threads, and you have {threads}.
            {if(breaker = 'none', 'Checkout waits behind them.', 'The breaker only opens after that.')}
        - need: At most 200 calls hit Reviews while it's down.
          always: failed_calls <= 200
          headline: "{failed_calls} calls pile onto Reviews while it's down."
          reply: >-
            Checkout survives, but {failed_calls} calls hit Reviews, which has to recover under the sale's full load.
      lesson: >-
        The threads that a hung dependency holds grow with your traffic. A timeout that's safe on a normal day can let
        the failure through at peak.

  - id: four-servers-drop-out
    scenario: retry-storm?load=80&attempts=3
    slots: { client: client, service: pool }
    names: { Slowdown: Bad deploy }
    situation: >-
      Five servers share 80 requests a second, and each can handle 20. A bad deploy takes four of them out for ten
      seconds. An overloaded server that queues everything answers nothing in time, and rejecting a call costs it almost
      nothing. Clients make up to three attempts.
    ask: What do the servers and the clients do about the excess?
    controls:
      An overloaded server: { Rejects the excess: shedding=on, Queues everything: shedding=off }
      Clients retry:
        Right away: backoff=off
        With backoff and jitter: backoff=on
        Within a 10% retry budget: budget=10-percent
    require:
      - need: The outage ends when the four servers are back.
        always: recovers
        headline: All five servers are back, and no request succeeds.
        reply: >-
          The survivor got everyone's traffic, every call timed out, and retries tripled the load{if(backoff = 'on', ',
          backoff or not', '')}. Now {offered} calls a second overwhelm all five servers, too.
      - need: The last server keeps answering in the meantime.
        always: total_successes > 50 * load
        headline: The pool recovers, but no request succeeded during the bad deploy.
        reply: >-
          The load of four servers moved to one that had no room for it. It could have served 20 a second, but it queued
          all of them, so a partial outage became a total one.
      - need: The pool never gets more than 100 calls a second.
        always: offered <= 100
        headline: Retries push the load past what all five servers can handle.
        reply: >-
          The survivor holds up, but it rejects 60 requests a second, and each comes back twice{if(backoff = 'on', ',
          with or without backoff', '')}. Shedding protects a server, but it doesn't limit what clients send.
    lesson: >-
      Load moves to the survivors whether or not they have room. Shedding lets them do what they can, and a retry budget
      keeps the rejected requests from multiplying.
    harder:
      scenario: reconnect-storm?clients=30000&capacity=1000&reconnect=jitter
      slots: { client: client, request: login, service: pool }
      situation: >-
        A pool of login servers has collapsed under overload. You've blocked its traffic and restarted it, and 30,000
        clients are waiting to log in. The pool normally handles 5,000 logins a second, but with cold caches, it handles
        only 1,000 a second for the first minute.
      ask: How fast do you let the clients back in?
      controls:
        Let them in: { All at once: wait=1, Over 10 s: wait=10, Over 40 s: wait=40, Over 60 s: wait=60 }
      require:
        - need: The restarted pool is never overloaded.
          always: login_keeps_up
          headline: "{peak} logins a second hit a pool that can handle 1,000."
          reply: >-
            You sent {peak} logins a second to servers that can handle 1,000. {if(wait = 1, 'Fixing the cause gave them
            no room for everyone who was waiting.', 'That would fit once their caches are warm, but not yet.')}
        - need: Every client is back within 45 seconds.
          always: offline <= 45
          headline: The last client is back after {offline} seconds.
          reply: >-
            The pool is safe, but you used only half of what it can do, and the last client waited {offline} seconds.
      lesson: >-
        After a cascade, demand has piled up, and cold servers can do less than usual. Let traffic back in at the rate
        that they can handle now.
