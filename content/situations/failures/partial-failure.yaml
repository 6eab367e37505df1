points:
  - A remote call can end in silence, not just in a result or an error.
  - To the caller, a slow server, a dead one, and a lost message look the same.
  - "Silence is worse than a quick error: each call holds its resources until it times out."
say: I test silent dependencies as well as crashed ones, because calls that hang can use up my threads.

takes:
  - id: crash-drill-and-a-silent-server
    situation: >-
      Checkout calls a recommendation service, and carries on without it after an error or a ten-second timeout. Each
      call holds one of checkout's threads. In a drill, you killed the service's process, so connections were refused
      immediately, and checkout was fine. Today, the network silently drops its packets instead.
    ask: What does checkout see today, and what happens to it?
    options:
      - text: Only silence, so each call holds a thread for ten seconds.
      - text: Refused connections, so it carries on as it did in the drill.
        reply: A refusal is a message from the other machine. With packets dropped, nothing comes back at all.
      - text: A network error, so it knows that the service itself is healthy.
        reply: Nothing reports the drop. To the caller, a lost packet looks just like a slow server, or a dead one.
      - text: Only silence, which costs nothing, since it has a fallback.
        reply: >-
          The fallback only starts after the timeout. Until then, each call holds a thread, and checkout can run out.
    lesson: >-
      A remote call can end in silence, and the caller can't tell why. That's worse than a quick error, because each
      call holds its resources until it times out.
    answer: >-
      Checkout sees only silence, so each call holds a thread for the full ten seconds. In the drill, the other machine
      refused the connection right away, which freed the thread. With dropped packets, nothing comes back, and checkout
      can't tell that from a slow service. The fallback doesn't save us, because it only starts after the timeout, and
      by then we may be out of threads. I'd shorten the timeout, and limit how many threads these calls can hold. The
      price is that some pages go without recommendations when the service is merely slow.
  - id: payment-call-goes-silent
    situation: >-
      Checkout calls a payment service, and holds one of its 200 threads for each call. Today, 50 calls a second get
      neither a response nor an error, and each times out after 30 seconds.
    ask: What do you know about those payments, and what happens to checkout?
    options:
      - text: Their outcome is unknown, and checkout runs out of threads.
      - text: They weren't charged, and checkout runs out of threads.
        reply: >-
          A timeout only means that you stopped waiting. The card may have been charged, and just the response lost.
      - text: Their outcome is unknown, and checkout has threads to spare.
        reply: Each silent call holds its thread for 30 seconds. At 50 a second, all 200 are taken in four seconds.
      - text: They weren't charged, and checkout has threads to spare.
        reply: >-
          You're treating silence like a quick error. It says nothing about the charge, and it holds a thread for 30
          seconds.
    lesson: >-
      A slow server, a dead one, and a lost message all look the same to the caller. Meanwhile, each waiting call holds
      a thread.
    answer: >-
      I don't know whether those cards were charged. The request may have been lost, or only the response, and a timeout
      just means that I stopped waiting. If I treat them as failed, customers may pay twice. Meanwhile, each call holds
      a thread for 30 seconds, so at 50 a second, all 200 are gone in four seconds. I'd shorten the timeout, limit the
      calls in flight, and retry with the same idempotency key. The price is that some customers see their payment as
      pending until I know the outcome.
