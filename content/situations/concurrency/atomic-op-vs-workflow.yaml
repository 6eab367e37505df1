points:
  - Each step is atomic, but the two together aren't.
  - A crash between the steps leaves the work half done.
  - "Something has to cover the whole: one transaction, or a stored intent that I retry."
say: Two atomic steps aren't atomic together. I use one transaction, or store the intent and retry idempotently.

takes:
  - question: concurrency/voucher-used-without-credit
  - question: concurrency/transfer-in-two-transactions
