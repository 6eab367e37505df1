points:
  - Each step is atomic, but the two together aren't.
  - A crash between the steps leaves the work half done.
  - "Something has to cover the whole: one transaction, or a stored intent that I retry."
say: Two atomic steps aren't atomic together. I use one transaction, or store the intent and retry idempotently.

takes:
  - question: concurrency/voucher-used-without-credit
    answer: >-
      I'd put both statements in one transaction. Each one is atomic, but the redemption isn't, and the crash fell
      between the two commits. With one commit, a crash rolls back the voucher too, and the customer can try again. A
      stricter isolation level doesn't help while they're still two transactions. Swapping the order only leaves me with
      credit and a voucher that can be used again. Both tables are in one database, so the only cost is that the
      voucher's row stays locked a little longer.
  - question: concurrency/transfer-in-two-transactions
    answer: >-
      A crash between the two transactions leaves the money in neither account. Each UPDATE is atomic, so concurrent
      transfers don't overwrite each other, but nothing covers the transfer as a whole. The debit has committed, and a
      failure in the other database won't roll it back. So I'd store a record of the transfer in the same transaction as
      the debit, and retry the credit until it succeeds, with an ID that keeps it from applying twice. The cost is a
      background job, and money that's in transit for a while.
