points:
  - "The store acts like one copy: once a write has finished or been read, every later read sees it."
  - A replica may have missed a newer write, so it can't just answer from its own copy.
  - Being sure takes coordination with other replicas, which costs latency or availability.
say: Once a write has returned, every read that starts later sees it, from any client.

takes:
  - id: revoked-api-key
    scenario: quorum-inversion?n=5
    names: { Writer: Admin, Reader: Gateway, old: valid, new: revoked }
    situation: >-
      API keys live on five replicas, with no leader. One admin revokes a key, and the write reaches the replicas one by
      one. Meanwhile, gateways check the key: each asks any R replicas, and goes by the newest answer. With write-back,
      it first stores that answer on the replicas that it asked.
    ask: How do you make the five replicas behave like one copy?
    controls:
      Write quorum (W): { 1: w=1&progress=1, 2: w=2&progress=2, 3: w=3&progress=3 }
      Read quorum (R): { 1: r=1, 2: r=2, 3: r=3 }
      Write-back: { "On": write-back=on, "Off": write-back=off }
    require:
      - need: Once the admin sees "Done", no check accepts the key.
        always: first_new = 1
        headline: The revocation is done, and a check can still miss it.
        reply: >-
          The admin saw "Done" with the revocation on {w} of the 5 replicas, and a gateway can ask {r} that {if(r = 1,
          'lacks', 'lack')} it. With one copy, a read that starts after a write has returned always sees it.
      - need: Once a check rejects the key, no later one accepts it.
        cases: [progress=1, progress=2]
        always: no_new_then_old
        headline: One check sees the revocation, and a later one doesn't.
        reply: >-
          The write was still in flight: one gateway found it and rejected the key, and then another asked three other
          replicas and accepted it. W + R > N only covers finished writes, so overlap alone isn't linearizability.
    lesson: >-
      Overlapping quorums find every finished write. With write-back, a reader puts what it saw on a majority before it
      answers, so no later read can go back.
    harder:
      situation: >-
        API keys live on five replicas. When an admin revokes a key, the write reaches the replicas one by one, while
        gateways keep checking the key. To be fast, each check may ask only one replica. You can make one replica the
        leader, with a lease that guarantees that it's the only leader.
      ask: Which replica does a check ask, so that the five behave like one copy?
      controls:
        A check asks:
          Any one, and writes wait for three: r=1&w=3&progress=3
          The leader, for what's committed: readers=leader&w=3&progress=3
          Any one, and writes wait for all five: r=1&w=5&progress=5
      require:
        - need: Once the admin sees "Done", no check accepts the key.
          always: first_new = 1
          headline: The revocation is done, and a check can still miss it.
          reply: >-
            The admin saw "Done" after three replicas, and a gateway that asks one of the other two accepts the key.
        - need: Once a check rejects the key, no later one accepts it.
          cases: [progress=1, progress=2, progress=3, progress=4]
          always: no_new_then_old
          headline: One check sees the revocation, and a later one doesn't.
          reply: >-
            Waiting for all five doesn't make them change at the same instant. During the write, one gateway saw the key
            revoked, and a later one asked another replica and accepted it.
      lesson: >-
        At the leader, the write takes effect at one instant: when it commits. That holds as long as the leader can be
        sure that it still leads.

  - id: door-badges
    scenario: stale-leader?write-at=0&clock-rate=0
    slots: { item: badge, old-value: valid, new-value: revoked }
    names: { Reader: Door, Writer: Admin }
    situation: >-
      Doors check badges at the leader of a three-node Raft cluster. The leader can be cut off from the other two while
      doors still reach it. After an election timeout, those two elect a new leader, and take writes. The nodes run on
      VMs whose clocks can stall for seconds.
    ask: How does the leader answer a check, and what's your election timeout?
    controls:
      The leader answers:
        From its own state: read=local
        From its own state, under a 100 ms lease: read=lease-slow-clock&lease-length=100
        Once a majority confirms that it leads: read=read-index
      Election timeout: { 150 ms: timeout=150, 300 ms: timeout=300 }
    require:
      - need: Once a revocation is saved, no door accepts the badge.
        cases: [read-at=2000, read-at=310]
        always: linearizable_reads
        headline: The badge is revoked, and the old leader still says "valid".
        reply: >-
          The other two elected a leader and revoked the badge, and the old leader still opened the door. {if(read =
          'local', 'Raft orders the writes, but a read that asks no one else can come from a leader that has been
          replaced.', '')}{if(read = 'local', '', 'Its clock had stalled, so it believed that its lease was still
          running.')}
      - need: After a cut, revocations work again within 200 ms.
        always: committed_at <= 200
        headline: No revocation is saved for {committed_at} ms.
        reply: >-
          No read is stale, but no one can revoke a badge for {committed_at} ms. The majority check doesn't depend on
          time, so a longer timeout adds no safety.
    lesson: >-
      Before it answers, a leader has to know that no newer write has finished elsewhere. A majority check proves that
      without a clock, and a leader that's cut off gives no answer instead of a wrong one.
    harder:
      scenario: stale-leader?write-at=0&clock-rate=0.8&timeout=300
      situation: >-
        Doors check badges at a three-node Raft cluster's leader, which can get cut off from the other two. A check
        can't afford a round trip between nodes. Clocks never stall, and run at most 20% slow. Once a majority
        acknowledges a heartbeat, no one else can be elected for 300 ms. That time and any lease both count from when
        the heartbeat was sent.
      ask: How does the leader answer a door's check?
      controls:
        The leader answers:
          From its own state: read=local
          Under a 100 ms lease: read=lease-slow-clock&lease-length=100
          Under a 200 ms lease: read=lease-slow-clock&lease-length=200
          Under a 300 ms lease: read=lease-slow-clock&lease-length=300
          Once a majority confirms that it leads: read=read-index
      require:
        - need: Once a revocation is saved, no door accepts the badge.
          cases: [read-at=2000, read-at=310]
          always: linearizable_reads
          headline: The badge is revoked, and the old leader still says "valid".
          reply: >-
            The others saved the revocation at 300 ms, and the old leader still opened the door. {if(read = 'local', 'It
            answered from its own state, and nothing told it that it had been replaced.', 'On a clock that runs 20%
            slow, a 300 ms lease lasts 375.')}
        - need: Checks still work 150 ms after the last heartbeat.
          cases: [read-at=150&clock-rate=1]
          always: answer = 'old value'
          headline: 150 ms after the last heartbeat, the leader doesn't answer.
          reply: >-
            A few heartbeats got lost, and the door stays shut, although no one else can be the leader yet. {if(read =
            'read-index', 'Every check needs a majority.', 'Your lease ends sooner than it has to.')}
      lesson: >-
        Even on the slowest clock, a 200 ms lease ends after 250, before anyone else can lead. Reads stay linearizable
        without a round trip, but only while that bound on the clocks holds.
