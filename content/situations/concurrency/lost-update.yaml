points:
  - Both requests read the same value, so the second write silently overwrites the first.
  - A transaction at Read Committed doesn't prevent that.
  - "The write has to build on the current value: an atomic update, a row lock, or a version check."
  - "Protection has a price: the second request either waits or has to retry."
say: Both requests read the same value, so the second write silently overwrites the first.

takes:
  - id: wallet-credit
    scenario: lost-update?clients=2
    slots: { actor: request, item: credit, total: balance }
    situation: >-
      Two requests add credit to one wallet in PostgreSQL, each in a transaction. Your code reads the balance, calls a
      coupon service to work out the new one, and writes it. That call uses up the coupon, so a request can't start
      over.
    ask: How do you protect the balance?
    controls:
      The code:
        Reads, then writes: style=read-then-write
        Locks the row when it reads: style=row-lock
        Writes only if the balance is unchanged: style=compare-and-set
      Isolation level:
        Read Committed: isolation=read-committed
        Repeatable Read: isolation=repeatable-read
        Serializable: isolation=serializable
    require:
      - need: No credit is lost.
        always: value_is_acknowledged
        headline: Both credits are saved, and the balance has only one.
        reply: >-
          Both requests read the same balance, and the second overwrote the first. A transaction at Read Committed
          doesn't prevent that, and no one got an error.
      - need: No request fails or has to start over.
        always: most_aborted = 0
        headline: The second request is rejected.
        reply: >-
          {if(isolation = 'read-committed', 'Your check caught the conflict, but only after the coupon was spent.',
          '')}{if(isolation = 'read-committed', '', 'Above Read Committed, PostgreSQL aborts a request whose row changed
          under it, even one that waited for a lock.')} That only works if you can retry, and you can't.
    lesson: >-
      If you can't redo the work, make the second request wait before it starts. At Read Committed, it gets the lock,
      and then reads the balance that the first one left.
    harder:
      scenario: lost-update?clients=2&style=read-then-write
      situation: >-
        Two requests add credit to one wallet at the same moment, through a vendor's library. It reads the balance and
        writes a new one in one transaction, with no lock or version check. You can't change its SQL, but it does retry
        aborted transactions.
      ask: On which database, and at which isolation level, do you run the library?
      controls:
        Database and level:
          PostgreSQL, Read Committed: isolation=read-committed
          PostgreSQL, Repeatable Read: isolation=repeatable-read
          MySQL, Repeatable Read: isolation=mysql-repeatable-read
      require:
        - need: Each credit is added, or aborted and retried.
          always: value_is_acknowledged
          headline: Both credits are saved, and the balance has only one.
          reply: >-
            {if(isolation = 'read-committed', 'At Read Committed, the second write waits, and then overwrites the
            first.', 'At Repeatable Read, MySQL lets the second write overwrite the first.')} Nothing aborts, so the
            library has nothing to retry.
      lesson: >-
        At Repeatable Read, PostgreSQL aborts a transaction that writes a row that changed after its snapshot, and the
        retry reads the new balance. MySQL's level of the same name doesn't.

  - id: like-counter
    scenario: lost-update?clients=3
    slots: { actor: server, item: like, total: likes }
    situation: >-
      A post's likes are counted in one row in PostgreSQL, and three arrive at once. The endpoint has no retry. Your app
      servers sometimes stall for seconds between two statements, including right before a COMMIT.
    ask: How do you add a like?
    controls:
      The code:
        Reads, then writes: style=read-then-write
        Adds one in a single UPDATE: style=atomic-increment
        Locks the row, reads, and writes, in a transaction: style=row-lock
      You open a transaction:
        Only to hold a row lock: isolation=default
        Always, at Read Committed: isolation=read-committed
        Always, at Repeatable Read: isolation=repeatable-read
    require:
      - need: Every like that's accepted counts.
        always: value_is_acknowledged
        headline: Three likes are saved, and the count is {lowest}.
        reply: >-
          All three read the same count, and wrote over each other. {if(isolation = 'read-committed', 'A transaction at
          Read Committed does nothing to prevent that.', 'Each statement is atomic, but others can get in between the
          two.')}
      - need: No like gets an error.
        always: most_aborted = 0
        headline: Likes that arrive together are aborted.
        reply: >-
          At Repeatable Read, PostgreSQL aborts a transaction whose row changed under it, however you write the update.
          Nothing retries it, so that like is gone.
      - need: A stalled server never holds up other likes.
        always: blocked = 0
        headline: One server stalls, and {blocked} others wait for its lock.
        reply: >-
          The count is right, but {if(style = 'row-lock', 'the row stays locked from your read until you commit', 'an
          UPDATE in a transaction keeps the row locked until you commit')}. One server stalled in between, and every
          other like waited for it.
    lesson: >-
      A single UPDATE builds on the current value. On its own, it commits right away, so others only wait for the
      database, never for your code.
    harder:
      situation: >-
        A post's ranking score is in one row in PostgreSQL, and three app servers update it at once. Your code has to
        compute the new score from the old one, which is quick, and safe to repeat. The servers sometimes stall for
        seconds between two statements.
      ask: How do you update the score?
      slots: { actor: server, item: update, total: score }
      controls:
        The code:
          Reads and writes in a Read Committed transaction: style=read-then-write&isolation=read-committed
          Writes if it's unchanged, or else starts over: style=compare-and-set
          Locks the row, reads, and writes: style=row-lock
      require:
        - need: Every update counts.
          always: value_is_acknowledged
          headline: Three updates are saved, and only {lowest} counts.
          reply: All three started from the same score, and the last write won. Read Committed allows that.
        - need: A stalled server never holds up other updates.
          always: blocked = 0
          headline: One server stalls, and {blocked} others wait for its lock.
          reply: The score is right, but you hold the lock while your code runs. When one server stalls, they all do.
      lesson: >-
        A conditional write holds no lock while your code runs. You pay with retries instead of waiting, which is fine
        for work that's cheap to repeat.
