points:
  - A replica may not have applied a user's write yet, so her change seems to vanish.
  - Her reads have to go to the leader, or to a replica that's known to have her write.
  - A guess, such as a fixed window or a sticky replica, fails once the lag is long enough.
  - Only the writer needs that, so other reads can stay on the replicas.
say: A fixed window on the leader works only while the lag is shorter. A log position works at any lag.

takes:
  - id: edited-listing
    scenario: read-your-writes
    slots: { stale: your old listing }
    names: { profile: listing }
    situation: >-
      A seller lowers the price of her listing, and reloads once a second for 30 seconds. Your two replicas are normally
      2 seconds behind, and were 20 behind in the last incident. Her session can store whatever the write returns. A
      teammate wants sticky sessions, and another wants more replicas.
    ask: Where do her reads go?
    controls:
      Her reads go to:
        Any replica: strategy=any-replica
        Always the same replica: strategy=sticky-replica
        The leader for 3 s: strategy=leader-window&window=3
        A replica at her log position, or else the leader: strategy=position-token
        The leader for 25 s: strategy=leader-window&window=25
        Always the leader: strategy=leader-always
      Replicas: { 2: replicas=2, 5: replicas=5 }
    require:
      - need: She sees her new price on a normal day.
        cases: [lag=2]
        always: own_write_seen
        headline: Right after saving, she sees her old price.
        reply: >-
          Her write went to the leader, and {if(strategy = 'sticky-replica', 'the replica that you pinned her to', 'the
          replica that answered')} didn't have it yet, so she thinks that the save failed.{if(replicas > 2, ' More
          replicas only make more copies that are behind.', '')}
      - need: She sees it during an incident, too.
        cases: [lag=20]
        always: own_write_seen
        headline: After {window} seconds, her old price is back.
        reply: >-
          She saw her new price for {window} seconds, and then the old one for {stale_reads}. A fixed window works only
          while the lag is shorter.
      - need: Normally, at most 5 of her 30 reads reach the leader.
        cases: [lag=2]
        always: leader_reads <= 5
        headline: The leader serves {leader_reads} of her 30 reads.
        reply: >-
          The replicas had her write after 2 seconds, but {leader_reads} of her reads still hit the leader. She only
          needs a copy that has her write.
    lesson: >-
      Her reads carry the log position of her write, so only a server that has it answers. That works at any lag, with
      any number of replicas.
    harder:
      situation: >-
        A seller lowers her listing's price on her phone, and checks it on her laptop. Your replicas are normally 2
        seconds behind the leader, and 20 during an incident. Each write returns its log position, but you can only keep
        that in a cookie on the device that made the write. Few of your reads are of a seller's own listings.
      ask: Where do the laptop's reads of her listings go?
      controls:
        The laptop's reads go to:
          A replica at the laptop's last position: strategy=any-replica
          The replica that her phone uses: strategy=sticky-replica
          Always the leader: strategy=leader-always
          The leader, if the listing changed in the last 3 s: strategy=leader-window&window=3
      require:
        - need: She sees her new price on a normal day.
          cases: [lag=2]
          always: own_write_seen
          headline: The laptop shows her old price.
          reply: >-
            {if(strategy = 'sticky-replica', 'Her phone wrote to the leader, not to its replica.', 'The position on the
            laptop is from before the write, so any replica qualifies.')} She sees her old price.
        - need: She sees it during an incident, too.
          cases: [lag=20]
          always: own_write_seen
          headline: After {window} seconds, her old price is back.
          reply: The replicas are 20 seconds behind, and your window ended after {window}.
      lesson: >-
        A log position only helps the devices that have it. Reading a user's own data from the leader covers all of her
        devices, and everyone else still reads from the replicas.

  - id: delivery-address
    scenario: read-your-writes
    slots: { client: app, request: read, stale: your old address }
    names: { profile: address }
    situation: >-
      A customer changes her address, and her app reads it back. Your two replicas are normally 2 seconds behind, and
      nothing bounds that. Your managed database doesn't expose log positions. Addresses are 1% of your reads, and the
      leader has room for them.
    ask: Where do her reads of her own address go?
    controls:
      Her reads go to:
        Always the same replica: strategy=sticky-replica
        Any replica, once one has received the write: strategy=semi-sync
        Always the leader: strategy=leader-always
        The leader for 5 s: strategy=leader-window&window=5
        The leader for 20 s: strategy=leader-window&window=20
      Replicas: { 2: replicas=2, 5: replicas=5 }
    require:
      - need: She sees her new address on a normal day.
        cases: [lag=2]
        always: own_write_seen
        headline: Right after saving, she sees her old address.
        reply: >-
          {if(strategy = 'sticky-replica', 'Her write went to the leader, not to the replica that you pinned her to.',
          'One replica had received her write, but none had applied it.')}{if(replicas > 2, ' More replicas only make
          more copies that are behind.', ' She sees her old address, and saves again.')}
      - need: She sees it however far the replicas fall behind.
        cases: [lag=45]
        always: own_write_seen
        headline: After {window} seconds, her old address is back.
        reply: >-
          An import put the replicas 45 seconds behind. She saw her new address for {window} seconds, and then the old
          one, because a fixed window is a guess about the lag.
    lesson: >-
      The leader has her write before it confirms it, so this works at any lag. It's cheap because only her own data
      has to be fresh, and the other 99% of reads stay on the replicas.
    harder:
      situation: >-
        A customer changes her address, and her app reads it back once a second for 30 seconds. Your replicas are
        normally 2 seconds behind, and nothing bounds that. Most pages show something that the user may have changed,
        and the leader can't serve all those reads. Each write returns its log position, which her session can store.
      ask: Where do her reads go?
      controls:
        Her reads go to:
          Always the same replica: strategy=sticky-replica
          A replica at her log position, or else the leader: strategy=position-token
          The leader for 5 s: strategy=leader-window&window=5
          Always the leader: strategy=leader-always
      require:
        - need: She sees her change however far the replicas fall behind.
          cases: [lag=45]
          always: own_write_seen
          headline: '{stale_reads} of her 30 reads miss her change.'
          reply: >-
            The replicas are 45 seconds behind, {if(strategy = 'sticky-replica', 'including the one that you pinned her
            to', 'and your window ended after 5')}. Nothing checks whether a replica has her write.
        - need: Normally, the replicas serve most of her reads.
          cases: [lag=2]
          always: leader_reads < 15
          headline: The leader serves all {leader_reads} of her reads.
          reply: The replicas had her write after 2 seconds, and they sit idle while the leader serves every read.
      lesson: >-
        Her reads say which write they need, and any replica that has it can answer. The leader only helps out while
        they're behind.
