points:
  - A confirmed write survives the loss of its region only if another region already has it.
  - Anything that waits for another region pays a cross-region round trip.
  - "The regions that are left need what it takes to go on: a majority, or an up-to-date standby."
say: Unless each write waits for a second region, losing a region can lose confirmed writes.

takes:
  - id: survive-a-region
    scenario: cluster-size?n=5
    names: { site A: Virginia, site B: Oregon }
    situation: >-
      Your ledger runs Raft on five replicas. Most customers are near Virginia (A), and your second region is Oregon
      (B). You could open a third in Ohio (C). A write can afford one round trip between regions.
    ask: Where do you put the five replicas?
    controls:
      In Virginia: { 2: a=2, 3: a=3 }
      The others:
        All in Oregon: b=5
        Spread over Oregon and Ohio: b=1
    require:
      - need: Writes continue if Virginia goes dark.
        cases: [outage=site-a]
        always: leaders = 1
        headline: Without Virginia, there's no majority.
        reply: >-
          With three of five votes, Virginia can commit on its own. That's fast, but now it's gone: the rest have no
          majority, and may lack its last writes.
      - need: Writes continue if Oregon goes dark.
        cases: [outage=site-b]
        always: leaders = 1
        headline: Without Oregon, there's no majority.
        reply: >-
          You've only moved the majority to Oregon, and Virginia's two can't commit without it. With two regions,
          there's always one that you can't lose.
    lesson: >-
      No region has a majority, so any one can fail, and every confirmed write is in two of them. The price is a third
      region, and a round trip between regions on each write.
    harder:
      scenario: multi-leader?rate=1&delay=100
      slots: { region-a: Virginia, region-b: Sydney, value-a: paid, value-b: void }
      situation: >-
        Your invoicing service runs in Virginia and Sydney, a 200 ms round trip apart. Customers in both places want
        fast saves, so both regions take writes, and replicate in the background. Sometimes, two people in different
        regions set one invoice's status at the same moment, to "paid" and "void". Users who are far from their
        company's region can live with slower saves.
      ask: How do you handle writes to an invoice?
      controls:
        Writes go to:
          Any region, and the last write wins: policy=lww
          Any region, and both values are kept: policy=merge
          The customer's home region: policy=home-region
          Any region, and each applies what arrives: policy=last-arrival
      require:
        - need: Replication never silently discards a confirmed save.
          always: no_silent_loss
          headline: Both see "saved", and a change disappears.
          reply: >-
            Each region confirmed a write before it had heard of the other. {if(policy = 'lww', 'The timestamps picked
            one, and silently dropped the other.', 'Then each overwrote its own, so the regions disagree for good.')}
        - need: No one has to resolve a conflict afterward.
          always: conflict_share = 0
          headline: The invoice has two statuses.
          reply: Nothing is lost, but the invoice is now both paid and void. Two statuses can't be merged.
      lesson: >-
        Both regions take writes, but each invoice has one leader, which puts its writes in order. Only people who are
        far from that region wait.

  - id: region-goes-dark
    scenario: failover-loss?rate=500&lag=2
    slots: { item: order }
    names: { Leader: Virginia, R1: Ohio, R2: Dublin }
    situation: >-
      Your PostgreSQL primary in Virginia takes 500 orders a second. It has standbys in Ohio, 12 ms away, and in Dublin,
      70 ms away, where you have more spare capacity. A standby that it doesn't wait for can be 2 seconds behind. An
      order may take 40 ms, and a failover promotes a standby as it is.
    ask: How do you prepare for losing Virginia?
    controls:
      An order is confirmed:
        Once Virginia has it: mode=async
        Once Ohio has it, too: mode=semi-sync
      You fail over to:
        Ohio: promoted=acknowledging
        Dublin: promoted=other
    require:
      - need: Every confirmed order outlives Virginia.
        always: copies > 1
        headline: '{lost} confirmed orders were only in Virginia.'
        reply: >-
          Virginia went dark with its last 2 seconds, or {lost} confirmed orders. Having a copy in another region
          doesn't protect a write that hasn't reached it yet.
      - need: The new primary has every confirmed order.
        always: lost = 0
        headline: Dublin takes over without {lost} confirmed orders.
        reply: >-
          Ohio has every order, but you promoted Dublin, which no write waited for. It starts out {lost} confirmed
          orders short.
    lesson: >-
      To lose nothing, each write has to wait for a second region, and you have to fail over to that one. A nearby
      region keeps the price at 12 ms.
    harder:
      scenario: failover-loss?rate=500&lag=2
      names: { Leader: Virginia, R1: Montreal, R2: Ohio }
      situation: >-
        Your PostgreSQL primary in Virginia takes 500 orders a second. It has standbys in Ohio, 12 ms away, and in
        Montreal, 15 ms away. Orders must not stall when one standby restarts. A standby that the primary doesn't wait
        for can be 2 seconds behind. During a failover, you can reach both standbys, and you promote one as it is.
      ask: How do you prepare for losing Virginia?
      controls:
        An order is confirmed:
          Once Virginia has it: mode=async
          Once either standby has it, too: mode=any-1
        You fail over to:
          The standby with the most log: promoted=acknowledging
          Ohio, which is closer: promoted=other
      require:
        - need: Every confirmed order outlives Virginia.
          always: copies > 1
          headline: '{lost} confirmed orders were only in Virginia.'
          reply: >-
            No order waits for a standby, and both were 2 seconds behind. Neither has the last {lost} confirmed orders.
        - need: The new primary has every confirmed order.
          always: lost = 0
          headline: Ohio takes over without {lost} confirmed orders.
          reply: >-
            Ohio had fallen behind, so Montreal acknowledged the last {lost} orders. Waiting for either standby doesn't
            tell you which one has a write.
      lesson: >-
        If either standby can acknowledge a write, one can restart without stalling orders. In exchange, a failover has
        to compare both logs, and promote the standby that's further ahead.
