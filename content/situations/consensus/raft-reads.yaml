points:
  - A leader may have been replaced without knowing it, so reading from its memory can be stale.
  - Before it answers, it has to be sure that no newer leader has taken a write.
  - A majority check costs a round trip. A lease saves it, but depends on clocks.
say: The leader notes its commit index, confirms with a majority, and answers once it has applied that index.

takes:
  - id: revoked-key
    scenario: stale-leader?write-at=0
    slots: { item: key, old-value: valid, new-value: revoked }
    situation: >-
      A three-node Raft cluster checks API keys, and its leader gets cut off from the other two. The leader's VM can
      also be paused, which stops its clock for any length of time. A read can afford a round trip, and may fail.
    ask: How does the leader answer reads?
    controls:
      The leader answers:
        From its memory: read=local
        After a majority confirms that it leads: read=read-index
        On its own, during a 200 ms lease: read=lease-slow-clock&lease-length=200
      Election timeout:
        150 ms: timeout=150
        300 ms: timeout=300
    require:
      - need: A cut-off leader never accepts a revoked key.
        cases: [clock-rate=1&read-at=160, clock-rate=1&read-at=2000]
        always: linearizable_reads
        headline: The old leader accepts a revoked key.
        reply: >-
          The others elected a new leader after {timeout} ms, and revoked the key. {if(read = 'local', 'The old leader
          never heard of that, and a read from memory asks no one.', 'The old leader still had its 200 ms lease, which
          outlasts that timeout.')}
      - need: That's also true after its VM was paused.
        cases: [clock-rate=0&read-at=2000]
        always: linearizable_reads
        headline: The lease never ends, because the clock has stopped.
        reply: >-
          Two seconds have passed, but by the old leader's clock, its lease is still running, so it accepted a revoked
          key. A lease is only as safe as your bound on the clock.
    lesson: >-
      With ReadIndex, a majority confirms the leader after the read arrives, so a replaced leader can't answer. That
      takes a round trip, and depends on no clock or timeout.
    answer: >-
      The leader answers only after a majority confirms that it still leads, which Raft calls ReadIndex. It notes its
      commit index, exchanges heartbeats, and answers once it has applied that index. A replaced leader can't get that
      confirmation, so it can't accept a revoked key, whatever the election timeout is. Reading from memory fails
      because a cut-off leader doesn't know that it's been replaced. A lease fails because a paused clock makes it look
      valid long after it has ended. The cost is a round trip, and reads that fail on a cut-off leader.
    harder:
      situation: >-
        A three-node Raft cluster checks API keys, and its leader can get cut off from the other two. Reads can't afford
        a round trip between nodes. The hosts never pause, and their clocks run at most 10% slow. If you use a lease,
        each heartbeat renews it. Followers don't vote until an election timeout after the last heartbeat.
      ask: How does the leader answer reads, and how long is the election timeout?
      controls:
        The leader answers:
          From its memory: read=local
          On its own, during a 200 ms lease: read=lease-slow-clock&lease-length=200
          After a majority confirms that it leads: read=read-index
        Election timeout:
          150 ms: timeout=150
          300 ms: timeout=300
      require:
        - need: A cut-off leader never accepts a revoked key.
          cases: [clock-rate=0.9&read-at=160, clock-rate=0.9&read-at=305, clock-rate=0.9&read-at=2000]
          always: linearizable_reads
          headline: The old leader accepts a revoked key.
          reply: >-
            The others elected a new leader after {timeout} ms, and revoked the key. {if(read = 'local', 'The old leader
            never heard of that, and a read from memory asks no one.', 'The old leader still had its 200 ms lease, which
            outlasts that timeout.')}
        - need: Between heartbeats, the leader answers on its own.
          cases: [clock-rate=1&read-at=40]
          always: answer != 'no answer'
          headline: The leader can't answer without the others.
          reply: >-
            The last heartbeat was only 40 ms ago, so no other leader can exist yet. But your read waits for a round
            trip to a majority, a check that Raft calls ReadIndex.
      lesson: >-
        Even on the slowest clock, the lease ends after 222 ms, before anyone can be elected. You save the round trip,
        and depend on that bound instead.
      answer: >-
        I'd let the leader answer on its own during a 200 ms lease, with a 300 ms election timeout. On a clock that's
        10% slow, the lease lasts about 222 ms, so it ends before anyone else can be elected. With a 150 ms timeout, a
        new leader could revoke a key while the old one still accepts it. Reading from memory without a lease has that
        problem indefinitely, and asking a majority takes too long. The cost is a slower failover, and reads that are
        only correct while the clocks stay within their bound.

  - id: lease-length
    scenario: stale-leader?write-at=0&read=lease-slow-clock
    slots: { item: flag, old-value: "on", new-value: "off" }
    situation: >-
      Your Raft leader serves feature flags under a lease, which each heartbeat renews. Followers don't vote until an
      election timeout after the last heartbeat. The leader's clock can run 10% slow, but it never stops.
    ask: How long are the lease and the election timeout?
    controls:
      Lease:
        100 ms: lease-length=100
        200 ms: lease-length=200
        250 ms: lease-length=250
        300 ms: lease-length=300
      Election timeout:
        200 ms: timeout=200
        250 ms: timeout=250
        300 ms: timeout=300
    require:
      - need: A cut-off leader never serves a stale flag.
        cases: [clock-rate=0.9&read-at=205, clock-rate=0.9&read-at=255, clock-rate=0.9&read-at=305]
        always: linearizable_reads
        headline: The old leader's lease outlasts the election.
        reply: >-
          A new leader turned the flag off at {timeout} ms, but on a slow clock, your {lease_length} ms lease lasted
          until {round(lease_ends, 0)}. {if(lease_length = timeout, 'A lease that equals the timeout leaves no room for
          drift.', 'The lease has to end before anyone else can be elected.')}
      - need: Reads continue for 170 ms after the last heartbeat.
        cases: [clock-rate=1&read-at=170]
        always: answer != 'no answer'
        headline: The lease ends after {lease_length} ms, and reads stop.
        reply: >-
          No one else could have been elected yet, but your lease ended after {lease_length} ms. A few lost heartbeats
          now stop all reads.
      - need: An election starts within 250 ms.
        cases: [clock-rate=1]
        always: committed_at <= 250
        headline: No one can write for {committed_at} ms.
        reply: >-
          The reads are safe, but the followers wait {timeout} ms before they replace a lost leader. Every extra
          millisecond of margin delays the failover.
    lesson: >-
      On the slowest clock, a 200 ms lease lasts 222 ms, so it ends before the election at 250. That's safe only while
      the clock stays within its bound.
    answer: >-
      I'd use a 200 ms lease and a 250 ms election timeout. The lease has to end before anyone else can be elected, even
      on the slowest clock. At 10% slow, 200 ms lasts about 222, which is less than 250. Making the two equal is
      tempting, but then the old leader could serve a stale flag after a new one has taken over. A 100 ms lease would
      stop reads after a few lost heartbeats, and a 300 ms timeout would delay the failover. The price is that fresh
      reads depend on that clock bound.
    harder:
      situation: >-
        Your Raft leader serves feature flags on its own while it holds a lease, which each heartbeat renews. The leader
        can get cut off, and followers don't vote until an election timeout after the last heartbeat. The leader's clock
        can run 25% slow, but it never stops. A slow failover is acceptable.
      ask: How long are the lease and the election timeout?
      require:
        - need: A cut-off leader never serves a stale flag.
          cases: [clock-rate=0.75&read-at=205, clock-rate=0.75&read-at=255, clock-rate=0.75&read-at=305]
          always: linearizable_reads
          headline: The old leader's lease outlasts the election.
          reply: >-
            At three quarters of the speed, your {lease_length} ms lease lasted until {round(lease_ends, 0)} ms. A new
            leader had turned the flag off at {timeout}.
        - need: Reads continue for 170 ms after the last heartbeat.
          cases: [clock-rate=1&read-at=170]
          always: answer != 'no answer'
          headline: The lease ends after {lease_length} ms, and reads stop.
          reply: It's safe, but your lease ended after {lease_length} ms, so a few lost heartbeats stop all reads.
      lesson: >-
        On the slowest clock, a 200 ms lease lasts 267 ms, so the election has to wait longer than that. The less you
        trust your clocks, the slower your failover.
      answer: >-
        I'd use a 200 ms lease and a 300 ms election timeout. A clock that's 25% slow stretches that lease to about 267
        ms, so it ends before anyone else can be elected. A 250 ms timeout looks like enough margin, but it would let a
        new leader change a flag while the old one is still answering. A 100 ms lease would be safe, but a few lost
        heartbeats would stop all reads. The cost is a slower failover, since no one can write for at least 300 ms after
        we lose the leader.
