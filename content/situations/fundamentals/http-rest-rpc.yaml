points:
  - I first ask whether the caller needs the answer before it can go on.
  - If it does, it depends on the other service being up, whatever carries the message.
  - A broker is for work that can wait. The rest is a call, over HTTP or gRPC.
say: The email can go out later, so I'd use a queue.

takes:
  - id: prices-and-receipts
    situation: >-
      Checkout needs a price from another service before it can show a total. It also has a receipt emailed, which may
      go out minutes later. Checkout has to keep working while the email service is down.
    ask: How does checkout talk to each service?
    options:
      - text: It calls the price service, and sends receipts through a broker.
      - text: It calls both over gRPC, which is fast enough to wait for.
        reply: A faster protocol doesn't help when the other side is down. Checkout would fail, or lose the receipt.
      - text: It uses a broker for both, so that neither outage affects it.
        reply: >-
          Checkout still can't show a total until the price comes back. The broker adds a hop, and removes no
          dependency.
      - text: It calls the email service, and gets prices through a broker.
        reply: >-
          That's backward. Now you wait for the work that could wait, and queue the answer that you need right away.
    lesson: >-
      Checkout needs the price now, so it depends on that service either way, and a call is simplest. The receipt can
      wait in a broker until the email service is back.
  - question: fundamentals/prices-through-the-broker
