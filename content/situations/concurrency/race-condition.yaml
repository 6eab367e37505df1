points:
  - Another request can run between my read and my write, so the result depends on timing.
  - Each request is correct alone, but both can act on the same old value.
  - The check and the write have to be one step, enforced where all requests meet.
say: The gap is between the check and the write, so I make them one step, in the database.

takes:
  - id: last-seat
    scenario: last-item?stock=1&buyers=2
    slots: { actor: traveler, item: seat, failure: you overbook the flight }
    situation: >-
      A flight has one seat left, counted in one row in PostgreSQL. Two travelers book at the same moment. Each booking
      runs in a transaction, and the endpoint has no retry.
    ask: How do you check for a seat and take it?
    controls:
      The booking:
        Checks, then subtracts one: style=check-then-decrement
        Subtracts one WHERE a seat is left: style=guarded-update
        Locks the row, checks, and subtracts: style=for-update
      Isolation level:
        Read Committed: isolation=read-committed
        Repeatable Read: isolation=repeatable-read
        Serializable: isolation=serializable
    require:
      - need: The seat is sold only once.
        always: not_oversold
        headline: Two travelers get the last seat.
        reply: >-
          Both saw one seat left before either had taken it, so both went ahead. A transaction at Read Committed doesn't
          close the gap between the check and the write.
      - need: The loser hears "Sold out", never a database error.
        always: most_aborted = 0
        headline: The second booking is aborted.
        reply: >-
          The seat is sold once, but at {if(isolation = 'serializable', 'Serializable', 'Repeatable Read')}, PostgreSQL
          aborts a transaction whose row changed under it. With no retry, that traveler gets an error page.
    lesson: >-
      The check and the write both happen under the row's lock, so nothing gets between them. At Read Committed, the
      second booking waits, and then finds no seat left.
    harder:
      scenario: lost-update?clients=2
      slots: { actor: booking, total: total }
      situation: >-
        A flight booking runs in a PostgreSQL transaction at Read Committed. It locks the flight's row, and takes a
        seat. Then it reads the traveler's miles, adds to them, and writes the total back. One traveler books two
        different flights at the same moment, and nothing retries a booking that fails.
      ask: What do you do to keep her miles right?
      controls:
        The fix:
          None, since it's in a transaction: style=read-then-write&isolation=read-committed
          Add the miles in the UPDATE itself: style=atomic-increment&isolation=read-committed
          Use Repeatable Read: style=read-then-write&isolation=repeatable-read
          Use Serializable: style=read-then-write&isolation=serializable
      require:
        - need: Both bookings add their miles.
          always: value_is_acknowledged
          headline: One booking's miles vanish.
          reply: >-
            Both bookings read the same total, and the second overwrote the first. Each had locked a flight's row, but
            neither had protected the miles.
        - need: No booking gets a database error.
          always: most_aborted = 0
          headline: The second booking is aborted.
          reply: The stricter level catches the race by aborting one booking, and nothing retries it.
      lesson: >-
        Another booking can get in between the read and the write. With the math in the UPDATE, the two are one step.

  - id: double-tap
    scenario: duplicate-delivery
    slots: { actor: server, message: referral, done: credited, effect: bonus }
    situation: >-
      A referral pays one $20 bonus, as a credit in the database that also holds the claims. Under an in-memory mutex,
      your handler checks for a claim, pays, and records the claim, each in its own transaction. A customer taps twice,
      and the taps reach different servers. If a server crashes, its locks are released, and the app retries.
    ask: How do you pay the bonus exactly once?
    controls:
      The handler:
        Checks, pays, then records: consumer=check-effect-mark
        Inserts a unique claim and pays, in one transaction: consumer=insert-first
        Checks, records, then pays: consumer=mark-then-effect
      The lock:
        Stays in each server's memory: deliveries=concurrent
        Is shared by all servers: deliveries=in-sequence
    require:
      - need: Two taps at the same moment pay one bonus.
        cases: [crash=none]
        always: exactly_once
        headline: Both taps pay the bonus.
        reply: >-
          Both servers checked before either had recorded the claim, so she got $40. An in-memory mutex covers only one
          process{if(consumer = 'mark-then-effect', ', and recording earlier only narrows the gap', '')}.
      - need: A crash at any step still ends in one bonus.
        cases: [crash=after-step-1, crash=after-step-2, crash=after-step-3]
        always: after_crash = 'once'
        headline: After the crash, the bonus is {if(after_crash = 'lost', 'never paid', 'paid twice')}.
        reply: >-
          The lock makes the taps take turns, but it doesn't make two writes atomic. The server crashed between them, so
          the retry {if(after_crash = 'lost', 'found a claim, and never paid', 'found no claim, and paid again')}.
    lesson: >-
      The unique constraint makes the check and the insert one step, in the database, where all requests meet. The bonus
      commits with the claim, so you don't need a lock of your own.
    harder:
      situation: >-
        A referral pays one $20 bonus. Your handler checks for an earlier claim, and then has to pay and record the
        claim. The store has no constraints, conditional writes, or transactions. A customer's two taps reach different
        servers. A lock lasts until its handler finishes or crashes, and the app retries after a crash. Support can pay
        a missed bonus, but can't take one back.
      ask: In what order does the handler work, and where do you keep its lock?
      controls:
        The handler:
          Checks, records, then pays: consumer=mark-then-effect
          Checks, pays, then records: consumer=check-effect-mark
        The lock:
          Is in each server's memory: deliveries=concurrent
          Is shared by all servers: deliveries=in-sequence
      require:
        - need: Two taps at the same moment pay one bonus.
          cases: [crash=none]
          always: exactly_once
          headline: Both taps pay the bonus.
          reply: >-
            Both servers checked before either had recorded the claim. The store can't stop the second one, and neither
            can a mutex on another machine.
        - need: A crash never pays the bonus twice.
          cases: [crash=after-step-1, crash=after-step-2, crash=after-step-3]
          always: most_effects <= 1
          headline: The retry pays the bonus again.
          reply: The server paid, and crashed before it recorded the claim. The retry found none, and paid again.
      lesson: >-
        If the store can't make the check and the write one step, a lock that all servers share has to cover both.
        Recording first turns a crash into a missed bonus instead of a double one.
