points:
  - I hold the lock only if a majority of all the masters grant it.
  - Two majorities share a master, so the lock is exclusive only while that master keeps its key.
  - A master that forgets a key before its TTL is up can give a second client a majority.
  - Even then, it's exclusive only until its TTL is up, so it depends on timing.
say: It survives two failures, but mutual exclusion depends on timing.

takes:
  - id: masters-that-restart
    scenario: redlock?ttl=10000&elapsed=120&reached=majority
    situation: >-
      Your clients take a Redlock with a 10-second TTL, and sometimes reach only a bare majority of the masters. By
      default, a master keeps locks in memory, and is back a second after a crash. For now, clocks behave, and clients
      finish in time.
    ask: How many masters do you run, and how does one come back from a crash?
    controls:
      Masters: { 3: n=3, 5: n=5, 7: n=7 }
      A crashed master:
        Rejoins right away, empty: restart=without-fsync
        Has synced every lock to disk: restart=with-fsync
        Stays out for one TTL: restart=delayed
    require:
      - need: A restart never gives the lock to two clients.
        always: one_holder
        headline: S1 forgets the lock, and two clients hold it.
        reply: >-
          Client 1 had {first_grants} of {n} masters, and one of them restarted empty and said yes to client 2 as well.
          Two majorities may share just one master, {if(n = 7, 'however many you run', 'so that one has to remember')}.
      - need: Clients can get the lock with two masters down.
        cases: [down=2&restart=none]
        always: acquired
        headline: With two of three masters down, no one gets the lock.
        reply: >-
          Two masters are down, and the last one says yes. A client needs a majority of all three, not of those that
          answer.
      - need: A lock needs a yes from at most three masters.
        always: majority <= 3
        headline: Every lock needs {majority} masters.
        reply: >-
          It's safe, but every lock now needs {majority} masters. The extra ones didn't make it safe: your restart
          policy did.
    lesson: >-
      Three of five survives two failures. Two majorities always share a master, which keeps the second client out only
      if it remembers the lock, or stays out until the lock has expired.
    harder:
      scenario: lease-and-fence?pause-start=2&pause=60
      slots: { item: price list }
      situation: >-
        Workers A and B take turns updating a price list. They use Redlock, a lock with a TTL that's held on a majority
        of Redis masters. Old prices must never overwrite new ones. An update takes about two seconds, but a worker's VM
        can freeze for any length of time. You can change the lock and the storage.
      ask: Which lock do you use, and with what TTL?
      controls:
        The lock:
          Redlock alone: fencing=off
          etcd, and storage checks tokens: fencing=on&announce=on
          Redlock, renewed while working: renewal=on
        TTL: { 10 s: ttl=10, 30 s: ttl=30 }
      require:
        - need: A frozen worker never overwrites newer prices.
          always: tokens_in_order
          headline: A wakes up without the lock, and overwrites B's prices.
          reply: >-
            Every master was healthy, but A froze for a minute{if(renewal = 'on', ', along with its renewals', '')}, and
            its {ttl}-second lock expired. The masters never see A's write, so no majority can stop it.
        - need: Another worker takes over within 15 seconds.
          always: b_granted <= 15
          headline: B waits {b_granted} seconds for the lock.
          reply: >-
            The prices are safe, but B waits {b_granted} seconds for a frozen worker. Once storage checks tokens, a long
            TTL only slows down the takeover.
      lesson: >-
        A pause can outlast any TTL, so storage has to reject the old holder's write. A fencing token lets it do that,
        and Redlock has none: its random value has no order.

  - id: slow-masters
    scenario: redlock?n=5&elapsed=2000&reached=majority
    slots: { client: worker }
    situation: >-
      A Redlock on five masters keeps a report from running twice. The masters keep locks only in memory, and a worker
      may reach just three. On a bad day, collecting their answers takes 2 seconds. The report then takes up to 9 more,
      with no renewals or pauses.
    ask: What's your TTL, and when does a crashed master rejoin?
    controls:
      TTL: { 5 s: ttl=5000, 10 s: ttl=10000, 15 s: ttl=15000 }
      A crashed master rejoins: { After one TTL: restart=delayed, Right away: restart=without-fsync }
    require:
      - need: A restart never gives the lock to two workers.
        always: one_holder
        headline: S1 forgets the lock, and two workers hold it.
        reply: >-
          One of worker 1's three masters came back empty, and joined the two free ones in a second majority. A majority
          only excludes others while its masters remember.
      - need: The lock lasts until the report is done.
        cases: [restart=none]
        always: validity >= 9000
        headline: The worker has {round(validity / 1000, 1)} s left for a 9-second report.
        reply: >-
          The TTL starts when the first master sets the key, not when you have a majority. After 2 seconds of asking and
          a margin for clock drift, you have {round(validity / 1000, 1)} seconds left, and the report needs 9.
    lesson: >-
      The time spent asking comes off the TTL, so it has to cover that and the work. A master that has lost its keys has
      to stay out until they would have expired.
    harder:
      scenario: redlock?n=5&elapsed=2000&reached=majority&restart=none&ttl=15000&jump=30000
      situation: >-
        A Redlock on five masters, with a 15-second TTL, keeps a report from running twice. The masters keep locks only
        in memory, and a worker may reach just three. Last night, two workers held the lock at once, although nothing
        crashed or paused. Time synchronization (NTP) had set one master's clock forward, and next time it could be by
        any amount.
      ask: What do you change about the masters?
      controls:
        The masters:
          Sync every lock to disk: restart=with-fsync
          Adjust their clocks only gradually: jump=0
          Go from five to seven: n=7
          Keep each lock twice as long: ttl=30000
      require:
        - need: A clock correction never gives you two holders.
          always: one_holder
          headline: S2's clock jumps ahead, and two workers hold the lock.
          reply: >-
            S2's clock jumped past the end of your {ttl / 1000}-second TTL, so it dropped the key, and said yes again.
            {if(n = 7, 'Two majorities of seven can share just that master.', if(ttl > 15000, 'A jump can be longer than
            any TTL.', 'A key on disk expires by the same clock.'))}
      lesson: >-
        Redis expires keys by the wall clock, so Redlock is exclusive only while clocks don't jump. That's acceptable
        for saving work, but to protect data, put a check in storage.
