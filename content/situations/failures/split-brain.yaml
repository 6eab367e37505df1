points:
  - A leader that's cut off looks dead to the others, but it may still be running.
  - If they replace it and it doesn't know, two nodes act as the leader.
  - "I can't count on telling it, so something else has to stop it: a majority, a lease, or fencing."
say: "An election doesn't stop the old leader: I use a majority inside the cluster, and fencing tokens outside it."

takes:
  - id: two-sites
    scenario: cluster-size
    situation: >-
      Your database has two voters in site A, and two in site B. Site A takes writes only with a majority of all votes.
      From B, a dead A and a broken link look the same. You can add one voter, and a third site would have its own links
      to both.
    ask: How does failover work?
    controls:
      If A is silent, B:
        Takes over: b-rule=takes-over
        Needs a majority: b-rule=one-vote
        Needs a majority, but has double votes: b-rule=two-votes
      A fifth voter:
        None: n=4&a=2&b=2
        In site A: n=5&a=3&b=2
        At a third site: n=5&a=2&b=2
        In site B: n=5&a=2&b=3
    require:
      - need: A broken link never gives you two leaders.
        cases: [outage=link]
        always: one_leader
        headline: The link breaks, and both sites take writes.
        reply: >-
          Site A never went down. Only the link did, and B took the silence for a crash, so now you have two leaders and
          two histories.
      - need: Writes continue if site A is lost.
        cases: [outage=site-a]
        always: leaders >= 1
        headline: Without site A, there's no majority.
        reply: >-
          Site A is gone, and B has only 2 of the {n} votes. It can't tell this from a broken link, so it has to stop.
      - need: Writes continue if site B is lost.
        cases: [outage=site-b]
        always: leaders >= 1
        headline: Without site B, there's no majority.
        reply: >-
          Site B is gone, and the rest have no majority. {if(b_rule = 'two-votes', 'Double votes only made you depend on
          B.', '')}{if(b_rule = 'one-vote', 'To A, this looks like a broken link, so it has to stop.', '')}{if(b_rule =
          'takes-over', 'Promoting B on silence only avoids two leaders because A stops whenever it loses B.', '')}
    lesson: >-
      Silence never promotes anyone: it takes three of five votes. The third site gives its vote to one side only, so
      either site can fail, and a broken link still leaves one leader.
    harder:
      situation: >-
        Your database has two voters in site A, and two in site B. Site A takes writes only with a majority of all
        votes. From B, a dead A and a broken link look the same. You can add one voter, but you have no third site. A
        manual failover is acceptable if site A is lost.
      ask: What does site B do when A is silent, and where do you add a voter, if anywhere?
      controls:
        If A is silent, B:
          Takes over: b-rule=takes-over
          Needs a majority: b-rule=one-vote
          Needs a majority, but has double votes: b-rule=two-votes
        A fifth voter:
          None: n=4&a=2&b=2
          In site A: n=5&a=3&b=2
          In site B: n=5&a=2&b=3
      require:
        - need: A broken link never gives you two leaders.
          cases: [outage=link]
          always: one_leader
          headline: The link breaks, and both sites take writes.
          reply: Site A still has its majority, and B took the silence for a crash. Both are taking writes.
        - need: Writes continue if site B is lost.
          cases: [outage=site-b]
          always: leaders >= 1
          headline: Without site B, there's no majority.
          reply: >-
            Site B is gone, and A's {a} votes aren't a majority{if(b_rule = 'two-votes', ' when votes in B count
            double', '')}. It can't tell this from a broken link, so it has to stop.
      lesson: >-
        With two sites, only one can safely continue on its own. If A is lost, a person has to fence it before
        promoting B.

  - id: old-leader-answers
    scenario: stale-leader?write-at=0
    slots: { item: access, old-value: allowed, new-value: revoked }
    situation: >-
      Your leader serves permission checks, and gets cut off. The others elect a new one an election timeout after its
      last heartbeat, and never sooner. Each heartbeat can renew a lease. The old leader's clock can run 20% slow, but
      it never stops.
    ask: How do you keep the old leader from giving stale answers?
    controls:
      The leader answers:
        Until it hears of a new leader: read=local
        During a 100 ms lease: read=lease-slow-clock&lease-length=100
        During a 200 ms lease: read=lease-slow-clock&lease-length=200
        During a 300 ms lease: read=lease-slow-clock&lease-length=300
        After a majority confirms each read: read=read-index
      Election timeout:
        150 ms: timeout=150
        300 ms: timeout=300
    require:
      - need: No answer is stale.
        cases: [clock-rate=0.8&read-at=160, clock-rate=0.8&read-at=310, clock-rate=0.8&read-at=2000]
        always: linearizable_reads
        headline: The old leader lets in a user whose access is revoked.
        reply: >-
          The others elected a leader at {timeout} ms, and revoked her access. {if(read = 'local', 'That news never
          reached the old leader, so it let her in.', 'By its slow clock, the old leader still had its lease, and let
          her in.')}
      - need: It answers on its own for 140 ms after its last heartbeat.
        cases: [clock-rate=1&read-at=140]
        always: answer != 'no answer'
        headline: The leader stops answering before anyone can replace it.
        reply: >-
          After 140 ms, no other leader can exist yet, but {if(read = 'read-index', 'this one needs a majority for each
          read', 'your lease has already ended')}. A short blip stops all permission checks.
    lesson: >-
      You can't count on telling the old leader, so it has to stop by itself. Even on the slow clock, its lease ends at
      250 ms, before the election at 300.
    harder:
      situation: >-
        Your cluster's leader serves permission checks, and gets cut off. The other nodes elect a new leader one
        election timeout after its last heartbeat. Each heartbeat can renew a lease. The old leader's VM can be paused,
        which stops its clock for any length of time. Reads may wait for a round trip, and may fail during an outage.
      ask: When may the leader answer a read, and what election timeout do you set?
      require:
        - need: No answer is stale.
          cases: [clock-rate=0&read-at=2000]
          always: linearizable_reads
          headline: The old leader lets in a user whose access is revoked.
          reply: >-
            The others elected a leader, and revoked her access. {if(read = 'local', 'The old leader never heard of
            that, and let her in.', 'No lease is short enough for a clock that stops, so the old leader let her in.')}
        - need: An election starts within 200 ms.
          always: committed_at <= 200
          headline: No one can write for {committed_at} ms.
          reply: >-
            It's safe, but no one could write for {committed_at} ms. Without a lease, the election has nothing to wait
            out.
      lesson: >-
        If you can't trust the old leader's clock, it has to ask a majority before each answer. Then the election
        timeout doesn't affect safety.
