points:
  - The lock has to expire, or a crashed holder blocks everyone.
  - A slow or paused holder can outlive its lock, so two workers can run at once.
  - "What I need depends on what two holders would do: waste work, or corrupt data."
  - If the data is at stake, storage has to check each write.
say: A pause or a failover can leave two holders, so if the data is at stake, storage has to check each write.

takes:
  - id: stock-count
    scenario: lease-and-fence?renewal=on
    slots: { item: count, store: database }
    situation: >-
      Workers on several machines take a lock in Redis, read a stock count from your database, and write a new one. They
      renew the lock while they run. They can crash, or freeze for any length of time. A wrong count means that you sell
      what you don't have.
    ask: What protects the count, and how long does the lock last?
    controls:
      The count is protected by:
        The lock alone: precaution=none
        A second look at the lock before the write: precaution=recheck
        The database, which rejects an older holder: fencing=on&announce=on
      Lock TTL: { 6 s: ttl=6, 15 s: ttl=15, 30 s: ttl=30 }
    require:
      - need: No saved count is overwritten by an outdated one.
        cases: [pause-start=3&pause=12, pause-start=3&pause=20, pause-start=3&pause=40, pause-start=3&pause=60]
        always: no_lost_write
        headline: A wakes up without its lock, and overwrites B's count.
        reply: >-
          A froze for {pause} seconds{if(precaution = 'recheck', ', right after its second look', '')}, so the lock went
          to B, and both thought that they held it. The lock can't stop a write that goes straight to the database.
      - need: If A crashes, B takes over within 10 seconds.
        cases: [crash=on&pause-start=1]
        always: takeover <= 10
        headline: A crashes, and B waits {takeover} seconds for the lock.
        reply: >-
          A crashed with the lock, and no one could update the stock for {takeover} seconds. The database already
          protects the count, so the long TTL only makes others wait.
    lesson: >-
      The lock has to expire, so a frozen worker can outlive it, and two can run at once. When that would corrupt data,
      the database has to check each write.
    harder:
      scenario: lease-and-fence
      slots: { item: thumbnail, store: bucket }
      situation: >-
        Workers A and B share a lock with a time limit (TTL), so that only one renders a thumbnail. A gets it first.
        Rendering takes up to 10 seconds, and the file goes to a bucket that accepts any write. Workers can crash or
        freeze. Two renders give the same file, so a rare duplicate only wastes CPU time.
      ask: How do you set up the lock?
      controls:
        The lock:
          5 s, not renewed: ttl=5&renewal=off
          5 s, renewed: ttl=5&renewal=on
          30 s, not renewed: ttl=30&renewal=off
        When it expires, B: { Starts right away: precaution=none, Waits one more TTL to be safe: precaution=wait }
      require:
        - need: If A crashes, B starts within 6 seconds.
          cases: [crash=on&pause-start=1]
          always: takeover <= 6
          headline: A crashes, and B starts {takeover} seconds later.
          reply: >-
            A crashed, and the thumbnail was missing for {takeover} more seconds. You're paying for safety that a
            harmless duplicate doesn't need.
        - need: A healthy 10-second render keeps its lock.
          cases: [pause-start=10&pause=0]
          always: a_writes < lease_ends
          headline: Nothing fails, and both workers render the thumbnail.
          reply: >-
            A's lock ended after {lease_ends} seconds, so every slow render runs twice. That's the waste that the lock
            was there to prevent.
      lesson: >-
        If two holders only waste work, a short lock that's renewed is enough. A long pause can still cause a duplicate,
        and here that's acceptable.

  - id: sales-report
    scenario: lease-and-fence
    slots: { item: report, store: bucket }
    situation: >-
      Two workers share a lock, so that only one builds an expensive report. It takes up to 10 seconds, and the lock
      can't be renewed. Both would upload the same file, to a bucket that accepts any write. Workers can crash, and they
      occasionally freeze.
    ask: How do you set up the lock?
    controls:
      Lock TTL: { 5 s: ttl=5, 15 s: ttl=15, 30 s: ttl=30 }
      In case A is only frozen, B:
        Starts anyway, and risks a duplicate: precaution=none
        Waits one more TTL: precaution=wait
    require:
      - need: A healthy 10-second job keeps its lock.
        cases: [pause-start=10&pause=0]
        always: a_writes < lease_ends
        headline: Nothing fails, and both workers build the report.
        reply: >-
          A was healthy, but its lock ended after {lease_ends} seconds, and B built the report, too. A lock expires
          whether or not its holder is done.
      - need: If A crashes, B starts within 20 seconds.
        cases: [crash=on&pause-start=1]
        always: takeover <= 20
        headline: A crashes, and B starts {takeover} seconds later.
        reply: >-
          A crashed, and the report was {takeover} seconds late. No wait rules out a second holder, and here a second
          holder would only upload the same file.
    lesson: >-
      The lock has to expire, so a frozen worker can always end up running beside the next one. That only wastes work
      here, so a TTL that covers the job is enough. If data were at stake, storage would have to check each write.
    harder:
      slots: { item: balance, store: database }
      situation: >-
        Worker A takes a lock, reads a customer's balance from your own database, and writes a new one. That takes up to
        10 seconds. The lock has a time limit (TTL), and can't be renewed. Worker B is waiting to update the same
        balance. Workers can crash, or freeze for any length of time.
      ask: How long does the lock last, and what protects the balance?
      controls:
        Lock TTL: { 15 s: ttl=15, 30 s: ttl=30 }
        The balance is protected by:
          The lock alone: precaution=none
          The database, which rejects an older holder: fencing=on&announce=on
          A second look at the lock before the write: precaution=recheck
      require:
        - need: No saved balance is overwritten by an outdated one.
          cases: [pause-start=4&pause=20, pause-start=4&pause=40, pause-start=4&pause=60]
          always: no_lost_write
          headline: A wakes up without its lock, and overwrites B's balance.
          reply: >-
            A froze for {pause} seconds{if(precaution = 'recheck', ', right after its second look', '')}, and then
            overwrote B's balance. With a balance at stake, two holders can lose money.
        - need: If A crashes, B starts within 20 seconds.
          cases: [crash=on&pause-start=1]
          always: takeover <= 20
          headline: A crashes, and B starts {takeover} seconds later.
          reply: A crashed, and B waited {takeover} seconds. With the database's check, a longer TTL adds no safety.
      lesson: >-
        A frozen worker can outlive any lock that expires, and overlap with the next holder. Here, that corrupts data,
        so the database has to check each write.
