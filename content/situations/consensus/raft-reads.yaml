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
    ask: How does the leader answer reads, and why?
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
    harder:
      situation: >-
        You move to hosts that never pause, and whose clocks run at most 10% slow. Reads can no longer afford a round
        trip. Followers don't vote until an election timeout after the last heartbeat.
      ask: How does the leader answer now?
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
            The last heartbeat was only 40 ms ago, so no other leader can exist yet. ReadIndex still waits for a round
            trip to a majority.
      lesson: >-
        Even on the slowest clock, the lease ends after 222 ms, before anyone can be elected. You save the round trip,
        and depend on that bound instead.

  - id: lease-length
    scenario: stale-leader?write-at=0&read=lease-slow-clock
    slots: { item: flag, old-value: "on", new-value: "off" }
    situation: >-
      Your Raft leader serves feature flags under a lease, which each heartbeat renews. Followers don't vote until an
      election timeout after the last heartbeat. The leader's clock can run 10% slow, but it never stops.
    ask: How long are the lease and the election timeout, and why?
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
    harder:
      situation: On your new hosts, the leader's clock can run 25% slow. A failover may take longer now.
      ask: What do you set now?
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
        The same lease can now last 267 ms, so the election has to wait longer. The less you trust your clocks, the
        slower your failover.
