points:
  - The TTL frees the lock after a crash, so it sets how long others wait.
  - I renew while I work, so the TTL doesn't have to cover the whole job.
  - A stalled worker can outlive its lease, and wakes up without knowing that it has ended.
  - No TTL covers every pause. Only storage can reject a late write.
say: A holder can pause past its TTL, even right after a check, so storage has to reject its late writes.

takes:
  - id: invoice-workers
    scenario: lease-and-fence
    slots: { item: invoice }
    situation: >-
      Worker A locks an invoice, works on it for up to 10 seconds, and saves it to your own storage. Worker B is next in
      line. Workers crash, and they freeze in garbage collection or a VM migration, for any length of time.
    ask: How do you set up the lock?
    controls:
      Lock TTL: { 5 s: ttl=5, 15 s: ttl=15, 30 s: ttl=30 }
      A renews the lock: { Never: renewal=off, Every third of the TTL: renewal=on }
      Against a late write:
        The lock is enough: precaution=none
        Storage rejects an older holder: fencing=on&announce=on
        A checks its lock, then writes: precaution=recheck
    require:
      - need: No saved write is lost, however long A freezes.
        cases: [pause-start=4&pause=10, pause-start=4&pause=20, pause-start=4&pause=40, pause-start=4&pause=60]
        always: no_lost_write
        headline: A wakes up without its lock, and overwrites B's invoice.
        reply: >-
          A froze for {pause} seconds{if(precaution = 'recheck', ', right after its check', '')}, so its lock expired,
          and it woke up and overwrote B's work. {if(precaution = 'recheck', 'A check only tells A that it had the lock
          a moment ago.', '')}{if(precaution != 'recheck' and renewal = 'on', 'A frozen worker renews nothing, and any
          TTL can be outlasted.', '')}{if(precaution != 'recheck' and renewal != 'on', 'Whatever TTL you pick, a pause
          can be longer.', '')}
      - need: If A crashes, B takes over within 8 seconds.
        cases: [crash=on&pause-start=1]
        always: takeover <= 8
        headline: A crashes, and B waits {takeover} seconds for the lock.
        reply: >-
          A crashed a second into the job, and the invoice sat there for {takeover} more. Storage already stops late
          writes, so {if(renewal = 'on', 'with renewal, the long TTL only makes B wait.', 'the long TTL only covers the
          job, and every crash pays for that.')}
      - need: A healthy 10-second job saves its work.
        cases: [pause-start=10&pause=0]
        always: a_accepted
        headline: Nothing fails, and storage rejects A's invoice.
        reply: >-
          Nothing failed. A needed 10 seconds and never renewed, so its lock went to B after {lease_ends}, and storage
          rejected a healthy worker.
    lesson: >-
      A short TTL frees the lock soon after a crash, and renewal lets a healthy job outlast it. Neither helps a frozen
      worker, because a pause has no bound, so storage has to reject its late write.
    harder:
      scenario: lease-and-fence?fencing=on&announce=on
      situation: >-
        Worker A locks an invoice, works on it for up to 10 seconds, and saves it. Workers can crash. If A's lock
        expires, worker B takes over, and storage rejects A's write. You run thousands of these jobs, and their lock
        renewals are overloading the lock service. After a crash, customers will accept a wait of 10 seconds.
      ask: How long does the lock last, and does A renew it?
      controls:
        Lock TTL: { 5 s: ttl=5, 9 s: ttl=9, 15 s: ttl=15, 30 s: ttl=30 }
        A renews the lock: { Never: renewal=off, Every third of the TTL: renewal=on }
      require:
        - need: If A crashes, B takes over within 10 seconds.
          cases: [crash=on&pause-start=1]
          always: takeover <= 10
          headline: A crashes, and B waits {takeover} seconds for the lock.
          reply: >-
            The lock service is quiet, but A crashed, and the invoice sat there for {takeover} seconds. After a crash, B
            waits for whatever is left of the TTL.
        - need: A healthy 10-second job saves its work.
          cases: [pause-start=10&pause=0]
          always: a_accepted
          headline: Nothing fails, and storage rejects A's invoice.
          reply: >-
            Without renewal, A's lock ended after {lease_ends} seconds of a 10-second job. B took over, and storage
            rejected a healthy worker.
        - need: A 10-second job renews its lock at most three times.
          cases: [pause-start=10&pause=0]
          always: renewals <= 3
          headline: One job renews its lock {renewals} times.
          reply: >-
            Each job renews {renewals} times. A takeover may take up to 10 seconds, and a longer TTL is how you turn
            that into fewer renewals.
      lesson: >-
        The TTL trades takeover time against renewal traffic. You can tune it freely, because storage, not the TTL,
        keeps a frozen worker's write out.

  - id: longest-pause-on-record
    scenario: lease-and-fence
    slots: { item: payout, store: database }
    situation: >-
      Worker A locks a payout, works on it for up to 8 seconds, and saves it to your own database. The lock can't be
      renewed, and worker B is next in line. The longest pause on your dashboards is 12 seconds, so a teammate says that
      a 30-second TTL settles it.
    ask: How do you set up the lock?
    controls:
      Lock TTL: { 5 s: ttl=5, 10 s: ttl=10, 20 s: ttl=20, 30 s: ttl=30 }
      Against a late write:
        The TTL is enough: precaution=none
        A checks its lock, then writes: precaution=recheck
        The database rejects an older holder: fencing=on&announce=on
    require:
      - need: A paused worker never overwrites a saved payout.
        cases: [pause-start=4&pause=12, pause-start=4&pause=25, pause-start=4&pause=40, pause-start=4&pause=60]
        always: no_lost_write
        headline: A wakes up without its lock, and overwrites B's payout.
        reply: >-
          A paused for {pause} seconds{if(precaution = 'recheck', ', right after its check', '')}, and then overwrote
          B's payout, still sure that it had the lock. {if(pause > 12, 'Twelve seconds was only the longest pause so
          far: nothing bounds the next one.', 'A longer TTL would only take a longer pause, and nothing bounds those.')}
      - need: If A crashes, B takes over within 15 seconds.
        cases: [crash=on&pause-start=1]
        always: takeover <= 15
        headline: A crashes, and B waits {takeover} seconds for the lock.
        reply: >-
          A crashed, and the payout sat there for {takeover} seconds. The database already stops a paused worker, so the
          TTL doesn't have to cover pauses.
      - need: A healthy 8-second job saves its work.
        cases: [pause-start=8&pause=0]
        always: a_accepted
        headline: Nothing fails, and the database rejects A's payout.
        reply: >-
          Nothing failed, but A's lock ended after {lease_ends} seconds of an 8-second job. Without renewal, the TTL has
          to cover the whole job.
    lesson: >-
      Without renewal, the TTL has to cover the job, and every extra second delays the takeover after a crash. It can't
      cover pauses, which have no bound, so the database rejects the late write.
    harder:
      situation: >-
        Worker A locks an urgent payout, works on it for up to 8 seconds, and saves it to your own database. Worker B is
        next in line. Workers can crash or pause. Your lock client can renew from a background thread. A teammate says
        that a live worker then never loses its lock, so the database doesn't have to check who's writing.
      ask: How do you set up the lock, and which writes does the database accept?
      controls:
        Lock TTL: { 5 s: ttl=5, 10 s: ttl=10, 30 s: ttl=30 }
        A renews the lock: { Every third of the TTL: renewal=on, Never: renewal=off }
        The database: { Accepts any write: fencing=off, Rejects an older holder: fencing=on&announce=on }
      require:
        - need: A paused worker never overwrites a saved payout.
          cases: [pause-start=4&pause=12, pause-start=4&pause=25, pause-start=4&pause=40, pause-start=4&pause=60]
          always: no_lost_write
          headline: A wakes up without its lock, and overwrites B's payout.
          reply: >-
            A paused for {pause} seconds, {if(renewal = 'on', 'and its renewal thread paused with it', 'and its lock
            expired')}. Without a check in the database, nothing stopped its late write, and no TTL covers every pause.
        - need: If A crashes, B takes over within 6 seconds.
          cases: [crash=on&pause-start=1]
          always: takeover <= 6
          headline: A crashes, and B waits {takeover} seconds for the lock.
          reply: >-
            A crashed, and the payout sat there for {takeover} seconds. A worker that renews doesn't need a TTL as long
            as its job.
        - need: A healthy 8-second job saves its work.
          cases: [pause-start=8&pause=0]
          always: a_accepted
          headline: Nothing fails, and the database rejects A's payout.
          reply: A never renewed, so its lock ended after {lease_ends} seconds, in the middle of a healthy job.
      lesson: >-
        Renewal lets the TTL be shorter than the job. But a paused process can't renew, and a pause has no bound, so the
        database has to reject its late write.
