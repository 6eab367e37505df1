points:
  - Whatever the response promises has to be done before I respond.
  - The rest becomes a stored job, so the response is faster, and survives more outages.
  - A job can run late, run twice, or fail with no user watching.
say: "Before the response: the stock, the card, and the order. In the background: the points and the receipt."

takes:
  - question: messaging/handle-confirmed-at-sign-up
  - id: what-checkout-waits-for
    situation: >-
      Checkout reserves the item, charges the card, and emails a receipt. Then the page says, "Paid. It's yours!" The
      email provider is slow and sometimes down, and every paid order needs its receipt eventually.
    ask: What do you do before the response, and what after it?
    options:
      - text: Reserve and charge first. Store a receipt job with the order.
      - text: Charge first. Store jobs for the reservation and the receipt.
        reply: The page says "It's yours" before you know. The job may find the item sold out.
      - text: Reserve and charge first. Send the receipt from a background thread.
        reply: A crash or a deploy takes that thread with it. Nothing remembers that the receipt is owed.
      - text: Reserve, charge, and send the receipt, all before the response.
        reply: Now an email outage stops checkout, for a step that doesn't decide the response.
    lesson: >-
      The page promises the item and the payment, so those are inline. The receipt is a stored job that workers retry,
      so it can be late, and has to be safe to run twice.
