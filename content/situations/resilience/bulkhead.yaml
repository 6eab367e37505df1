points:
  - A slow call holds its thread or connection, so one dependency or tenant can fill a shared pool.
  - I give it a limit of its own, and reject what's over that limit right away.
  - I size the limit from normal traffic, as calls per second times seconds per call, plus headroom.
say: "Slow is worse than down: a slow call holds its thread."

takes:
  - id: reviews-beside-checkout
    situation: >-
      A store's API has one pool of 200 threads. Product pages call the review service 100 times a second, and a call
      normally takes 50 ms. Sometimes every call hangs until its timeout of 5 seconds. Checkout never calls that
      service, and has to keep working. On a normal day, no review call may be rejected.
    ask: How do you protect checkout?
    options:
      - text: At most 20 review calls at a time, and the rest are rejected.
      - text: At most 3 review calls at a time, and the rest are rejected.
        reply: On a normal day, 100 calls a second at 50 ms keep five threads busy. You'd reject healthy calls.
      - text: At most 20 review calls at a time, and the rest wait for a turn.
        reply: A request that waits for its turn still holds its thread, so the pool fills up just the same.
      - text: A pool of 400 threads, so that there are some to spare.
        reply: 100 calls a second that hang for 5 seconds take 500 threads, so the larger pool fills up, too.
    lesson: >-
      A normal day needs about five threads, so 20 leaves headroom. When the service hangs, it takes only those 20, and
      checkout keeps the other 180.
    answer: >-
      I'd allow at most 20 review calls at a time, and reject the rest right away. On a normal day, 100 calls a second
      at 50 ms keep five threads busy, so 20 leaves headroom. When the service hangs, it holds only those 20, and
      checkout keeps the other 180. Doubling the pool doesn't help, because five-second hangs would take 500 threads.
      Letting the extra calls wait doesn't either, since a waiting request holds its thread. The price is that pages go
      without reviews while the limit is reached.

  - id: exports-and-logins
    situation: >-
      Exports and logins already have separate thread pools, of 50 threads each. Both borrow from one pool of 40
      database connections. An export holds its connection for a minute, and a login for a few milliseconds. When
      customers start 50 exports at once, logins time out, although the database itself is nearly idle.
    ask: What do you change so that logins keep working?
    options:
      - text: Let exports hold at most 30 of the connections.
      - text: Raise the pool for logins to 200 threads.
        reply: Logins aren't short of threads. More of them would only wait for the same 40 connections.
      - text: Let exports run on at most 40 threads.
        reply: Forty exports still hold all 40 connections, so a login finds none.
      - text: Retry a login's query a few times, with backoff.
        reply: The exports hold every connection for a minute, so the retries find the pool just as empty.
    lesson: >-
      A bulkhead ends at the next thing that's shared. Here that's the connection pool, so exports need a limit that
      leaves some connections free.
    answer: >-
      I'd let exports hold at most 30 of the 40 connections. The thread pools are separate, but the connections are
      shared, and that's what runs out. With the limit, ten always remain for logins, which is plenty at a few
      milliseconds each. More login threads or retries would only wait for the same empty pool, and 40 export threads
      could still take every connection. The price is that exports beyond the first 30 have to wait or be rejected, even
      while some connections are idle.
