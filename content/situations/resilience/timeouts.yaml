points:
  - I set a timeout a little above the call's normal tail latency, and within the caller's deadline.
  - A timeout only means that I stopped waiting. The work may have happened.
  - So I retry with the same idempotency key, or reconcile later.
say: A timeout means that I don't know. I retry with the same idempotency key, or I reconcile.

takes:
  - id: timeout-for-a-card-charge
    situation: >-
      Checkout charges cards through a provider that supports idempotency keys. A charge takes 200 ms at the median, and
      900 ms at the p99.9. Your own caller gives up after three seconds.
    ask: What timeout do you set, and what do you do when it fires?
    options:
      - text: One second, and I retry with the same key.
      - text: One second, and I report that the charge failed.
        reply: You only stopped waiting. The card may have been charged, and the customer will pay again.
      - text: 250 ms, and I retry with the same key.
        reply: That's barely above the median. Many healthy calls will time out, and their retries add load.
      - text: Ten seconds, and I report that the charge failed.
        reply: >-
          Your caller left after three, so no one gets that report. It may be wrong, too: the card may have been
          charged.
    lesson: >-
      One second is just above the normal tail, and leaves time for a retry. The outcome is unknown, so the retry
      carries the same key.
  - id: a-booking-call-times-out
    situation: >-
      Your service books couriers through a partner's API, with a 60-second timeout. Calls take 2 seconds at the p99.9,
      and your users wait for 10. Today, some requests were sent, but got no response. The API has no idempotency keys,
      but you can look up or cancel a booking by your order ID.
    ask: What timeout do you want, and how do you handle those calls?
    options:
      - text: About 3 seconds. Treat the outcome as unknown, and reconcile by order ID.
      - text: About 3 seconds. Mark them as failed, and send the booking again.
        reply: The request was sent, so the partner may have booked it. Without a key, you'd get two couriers.
      - text: About 3 seconds. Mark them as failed, and tell the user to retry.
        reply: You don't know that it failed. A courier may show up anyway, and the user's retry books a second one.
      - text: Keep 60 seconds. Mark them as pending, and look up the booking.
        reply: >-
          Your user left after 10 seconds, and healthy calls finish in 2. The rest of that minute only ties up your
          resources.
    lesson: >-
      The timeout belongs just above the normal tail, and within the user's deadline. Once a request is sent, silence
      means unknown, so without a key you have to reconcile.
