points:
  - "A transaction alone isn't enough: its level decides which anomalies can still happen."
  - I name the anomaly that would break my rule, and pick the weakest protection that stops it.
  - Stronger isolation has a price, such as waiting, or aborts that make me retry the transaction.
say: I start from the anomaly, then pick the weakest level that prevents it in this database.

takes:
  - question: concurrency/invoice-lines-and-total-disagree
  - id: level-for-two-withdrawals
    situation: >-
      A customer's checking and savings accounts are two rows in PostgreSQL, and their total must not go negative. A
      withdrawal is one transaction: it reads both with a plain SELECT, checks the total, and subtracts from one. Two
      withdrawals can run at the same time, one on each account.
    ask: Without adding locks, which isolation level do you need, and what does it cost?
    options:
      - text: Serializable, and an aborted withdrawal starts over from its first read.
      - text: Repeatable Read, and I rerun the whole transaction after a conflict.
        reply: >-
          Each snapshot shows enough money, and the two write different rows, so neither is aborted. That's write skew.
      - text: Read Committed, at no extra cost, since each withdrawal is a transaction.
        reply: A transaction doesn't make them take turns. Both can pass the check before either one commits.
      - text: Serializable, and I rerun only the UPDATE after a conflict.
        reply: That UPDATE rests on a check that's out of date. Run it alone, and it overdraws the account.
    lesson: >-
      The anomaly is write skew, and in PostgreSQL, Serializable is the only level that prevents it. It aborts one
      withdrawal, which has to check the total again.
