points:
  - The leader confirms a write before the replicas have applied it, so their reads can be stale.
  - A read that must be fresh needs the leader, or a replica that's known to have the write.
  - A fixed delay or window works only while the lag is shorter.
  - Each read that I send to the leader takes back load that the replicas were meant to carry.
say: I compare log positions. A fixed delay is a guess.

takes:
  - id: profile-during-a-backfill
    scenario: read-your-writes
    situation: >-
      A user saves her profile, and reloads once a second for 30 seconds. A backfill with no deadline is running. At
      full speed, it puts the replicas 25 seconds behind, and throttled, up to 8. Your proxy doesn't expose log
      positions.
    ask: Where do her reads go, and how fast does the backfill run?
    controls:
      Her reads go to:
        Any replica: strategy=any-replica
        Always the same replica: strategy=sticky-replica
        The leader for 5 s: strategy=leader-window&window=5
        The leader for 10 s: strategy=leader-window&window=10
        The leader for 30 s: strategy=leader-window&window=30
      The backfill runs:
        At full speed: lag=25
        Throttled: lag=8
    require:
      - need: She always sees her change.
        always: own_write_seen
        headline: '{stale_reads} of her 30 reloads show the old profile.'
        reply: >-
          The replicas needed {lag} seconds to apply her write, so she saw her old profile {stale_reads} times.
          {if(strategy = 'leader-window', 'Your window ended too soon.', if(strategy = 'sticky-replica',
          'A sticky replica is as far behind as any other.', 'The leader never waits for them.'))}
      - need: At most 12 of her 30 reads reach the leader.
        always: leader_reads <= 12
        headline: The leader serves {leader_reads} of her 30 reads.
        reply: She sees her change, but {leader_reads} of her 30 reads hit the leader. The replicas take no load off it.
    lesson: >-
      Throttling keeps the lag under 10 seconds, and the leader covers that window. It's still a guess: anything else
      that slows the replicas brings the old profile back.
    harder:
      situation: >-
        A user saves her profile on the leader, and reloads once a second for 30 seconds. The replicas are normally 1
        second behind, but a slow disk has just pushed that to 25, and nothing bounds the lag. Your database proxy
        exposes log positions.
      ask: Where do her reads go?
      controls:
        Her reads go to:
          Always the same replica: strategy=sticky-replica
          The leader for 10 s: strategy=leader-window&window=10
          The leader for 30 s: strategy=leader-window&window=30
          A replica that has her write, or else the leader: strategy=position-token
          Always the leader: strategy=leader-always
      require:
        - need: She always sees her change.
          cases: [lag=25]
          always: own_write_seen
          headline: '{stale_reads} of her 30 reloads show the old profile.'
          reply: >-
            {if(strategy = 'leader-window', 'Your window was a guess about the lag, and the lag outlasted it.', 'Her
            replica is as far behind as any other.')} She saw her old profile {stale_reads} times.
        - need: Normally, at most 3 of her 30 reads reach the leader.
          cases: [lag=1]
          always: leader_reads <= 3
          headline: The leader serves {leader_reads} of her 30 reads.
          reply: >-
            The replicas had her write after a second, but {leader_reads} of her reads hit the leader. You pay for
            the worst day every day.
      lesson: A log position works at any lag, and only sends reads to the leader while the replicas are behind.

  - id: listing-through-a-partner
    scenario: read-your-writes
    slots: { client: app, request: poll, stale: the old listing }
    names: { profile: listing }
    situation: >-
      A seller edits a listing through a partner's app, which then polls once a second for 30 seconds. You can't use log
      positions. Replicas apply writes up to 18 seconds late, or 40 if long reports run on them. A teammate suggests
      semi-sync, where a commit waits until one replica has received it.
    ask: Where do the polls and the reports go?
    controls:
      Polls go to:
        Any replica, with semi-sync: strategy=semi-sync
        Always the same replica: strategy=sticky-replica
        The leader for 10 s: strategy=leader-window&window=10
        The leader for 20 s: strategy=leader-window&window=20
        Always the leader: strategy=leader-always
      Reports run on:
        The same replicas: lag=40
        A replica of their own: lag=18
    require:
      - need: The seller always sees the edit.
        always: own_write_seen
        headline: '{stale_reads} of 30 polls show the old listing.'
        reply: >-
          The replicas needed {lag} seconds to apply the edit, so {stale_reads} polls showed the old listing.
          {if(strategy = 'leader-window', 'Your window ended too soon.', if(strategy = 'sticky-replica',
          'A sticky replica is as far behind as any other.', 'Semi-sync only waits until one receives it.'))}
      - need: At most 24 of the 30 polls reach the leader.
        always: leader_reads <= 24
        headline: The leader serves all {leader_reads} polls.
        reply: The seller sees the edit, but all {leader_reads} polls hit the leader. The replicas take no load off it.
    lesson: >-
      Moving the reports keeps the lag under 20 seconds, and the leader covers that window. It holds only as long as
      nothing else slows the replicas.
    harder:
      situation: >-
        A seller edits a listing through a partner's app, which then polls once a second for 30 seconds. Replicas
        usually apply writes 2 seconds late, but a bulk import has just pushed that to 40. Each write returns its log
        position, and the app can carry one. You could also turn on semi-sync, where a commit waits until one replica
        has received it.
      ask: Where do the app's polls go?
      controls:
        Polls go to:
          Any replica, with semi-sync: strategy=semi-sync
          A replica that has the edit, or else the leader: strategy=position-token
          The leader for 3 s: strategy=leader-window&window=3
          The leader for 20 s: strategy=leader-window&window=20
          Always the leader: strategy=leader-always
      require:
        - need: The seller always sees the edit.
          cases: [lag=40]
          always: own_write_seen
          headline: '{stale_reads} of 30 polls show the old listing.'
          reply: >-
            {if(strategy = 'leader-window', 'Your window was a guess about the lag, and the import outlasted it.', 'A
            replica had received the edit, but none had applied it.')} The app showed the old listing {stale_reads}
            times.
        - need: Usually, at most 4 of the 30 polls reach the leader.
          cases: [lag=2]
          always: leader_reads <= 4
          headline: The leader serves all {leader_reads} polls.
          reply: >-
            The replicas had the edit after 2 seconds, but all {leader_reads} polls hit the leader. You pay for the
            worst day every day.
      lesson: A log position works at any lag, and only sends reads to the leader while the replicas are behind.
