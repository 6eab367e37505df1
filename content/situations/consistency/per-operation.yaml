points:
  - I decide for each operation, by asking what a stale answer would break.
  - Where a rule is at stake, I pay for a stronger guarantee, such as going to the leader.
  - Whatever can be stale uses replicas or caches, so it doesn't depend on the leader.
say: "I go operation by operation: name the rule, and coordinate only where it could break."

# A run has one kind of read. So the reads that may be stale set `window` (0 s on the leader, or all of the run), and
# their requirement switches to the strategy that uses it.
takes:
  - id: seat-map-and-tickets
    scenario: read-your-writes?lag=2
    slots: { stale: an empty ticket list }
    names: { profile: data }
    situation: >-
      You sell concert seats, with one leader, and replicas that are 2 seconds behind. Fans load the seat map 200,000
      times a second, far more than the leader can serve. A purchase checks its seat again on the leader, and returns
      its log position. After buying, each fan reloads "My tickets" once a second for 30 seconds.
    ask: Where does each page read from?
    controls:
      The seat map:
        Any replica: window=0
        The leader: window=60
      My tickets:
        Any replica: strategy=any-replica
        A replica that has her purchase, or else the leader: strategy=position-token
        The leader: strategy=leader-always
    require:
      - need: A fan always sees the ticket that she bought.
        always: own_write_seen
        headline: Right after she pays, "My tickets" is empty.
        reply: >-
          The replica didn't have her purchase yet, so she may well buy another seat. Staleness that's harmless on
          the map isn't harmless here.
      - need: No read of the seat map reaches the leader.
        cases: [strategy=leader-window]
        always: leader_reads = 0
        headline: Every read of the seat map hits the leader.
        reply: >-
          The map's reads crowd out the purchases, and they protect no rule. The map is stale by the time she clicks,
          and the purchase checks the seat anyway.
      - need: At most 5 of her 30 reloads reach the leader.
        always: leader_reads <= 5
        headline: The leader serves all {leader_reads} of her reloads.
        reply: >-
          All {leader_reads} of her reloads hit the leader. She doesn't need everyone's latest writes, only her own, and
          the replicas had that after 2 seconds.
    lesson: >-
      Each read gets the weakest guarantee that keeps its rule. The map may be stale because the purchase checks again,
      and "My tickets" only needs read-your-writes.
    harder:
      scenario: last-item?stock=1&buyers=2
      slots: { actor: fan, item: seat, failure: you sell a seat twice }
      situation: >-
        You sell concert seats, and a PostgreSQL leader stores who owns each one. Two fans click the same free seat at
        the same moment, and each purchase runs in its own transaction on the leader. Nothing retries a transaction that
        fails.
      ask: How does a purchase take the seat?
      controls:
        On the leader, it:
          Reads, then writes, at Read Committed: style=check-then-decrement&isolation=read-committed
          Updates WHERE the seat is free, at Read Committed: style=guarded-update&isolation=read-committed
          Reads, then writes, at Serializable: style=check-then-decrement&isolation=serializable
      require:
        - need: A seat has one owner.
          always: not_oversold
          headline: Both fans get the seat.
          reply: >-
            Both reads were fresh, and both saw a free seat. Even a read from the leader can be out of date by the time
            you write, and Read Committed lets that through.
        - need: The loser hears "Taken", never a database error.
          always: most_aborted = 0
          headline: The second purchase is aborted.
          reply: The seat has one owner, but Serializable aborted the other purchase, and nothing retries it.
      lesson: >-
        Taking a seat is the write that can give it two owners, so that's where you coordinate. One conditional write is
        enough.

  - id: frozen-card
    scenario: read-your-writes?lag=5
    slots: { client: app, request: read, stale: an active card }
    names: { profile: data }
    situation: >-
      In your payments service, a customer can freeze her card. Each payment checks for that, and carries no session or
      log position. The spending chart has more reads than the leader can serve, and may be a minute old. Replicas apply
      writes 5 seconds late.
    ask: Where do the check and the chart read from?
    controls:
      The freeze check:
        Any replica: strategy=any-replica
        The leader: strategy=leader-always
        Any replica, once one has received the freeze: strategy=semi-sync
      The spending chart:
        Any replica: window=0
        The leader: window=60
    require:
      - need: No payment that starts after a freeze gets through.
        always: own_write_seen
        headline: For {stale_reads} seconds, the card still looks active.
        reply: >-
          {if(strategy = 'semi-sync', 'A replica had received the freeze, but none had applied it', 'The app said that
          the card was frozen')}, and a thief kept paying for {stale_reads} seconds. Nothing checks this read again
          before it does harm.
      - need: No read of the chart reaches the leader.
        cases: [strategy=leader-window]
        always: leader_reads = 0
        headline: Every read of the chart hits the leader.
        reply: >-
          The charts now compete with the payments, although a stale chart breaks no rule. Being part of payments
          doesn't mean that a read has to be strongly consistent.
    lesson: >-
      One service has both kinds of reads. A stale freeze check lets money out, so it goes to the leader, and a stale
      chart harms no one.
    harder:
      scenario: partition?n=5&a=3&b=2&keys=1
      slots: { item: account, key: balance, side-a: East, side-b: West }
      names: { "1": $20, "4": $5, old: $50 }
      situation: >-
        Your payments service keeps each account's balance on five nodes, three in East and two in West. Customers in
        both regions make payments, and look at charts of their spending. The link between the regions fails, and East
        keeps taking payments. Customers in West would rather see an outdated chart than an error.
      ask: What does West do until the link is back?
      controls:
        West:
          Takes payments, and shows charts: policy=accept
          Refuses payments, but shows charts: policy=local-reads
          Refuses both: policy=majority
      require:
        - need: The same money is never spent on both sides, but a read may be out of date.
          always: conflicts = 0
          headline: Both sides change the same balance.
          reply: >-
            East and West each approved a payment from the same balance. Staying available suits the chart, but a
            payment has a rule to keep.
        - need: West still shows a chart.
          always: stale_reads >= 1
          headline: West answers nothing.
          reply: >-
            The balance is safe, but West also refuses the chart, which can't break any rule. You made one choice for
            two different operations.
      lesson: Payments need a majority, so they stop in West. Charts don't, so they keep working from West's own copy.
