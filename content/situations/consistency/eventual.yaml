points:
  - A replica answers without waiting for the others, so the copies can differ for a while.
  - They converge only if every change reaches every replica, and conflicts resolve the same way.
  - The only promise is that they'll agree. It doesn't say when, or that every write survives.
say: I accept a stale read where a reload fixes it, but I don't charge, delete, or grant access based on one.

takes:
  - id: unused-cover-images
    scenario: pbs?n=3&w=1&delay=100&target=100
    situation: >-
      Any one of three replicas saves a playlist, and then sends it to the other two. That takes 100 ms on average, but
      a message can be lost, or delayed by any amount. The app reads from one replica. A cleanup job deletes the cover
      images that it finds in no playlist.
    ask: How do the replicas catch up, and how does the job read?
    controls:
      A change is sent: { Until every replica has it: spreads=on, Once: spreads=off }
      The job reads:
        One replica: r=1&read-delay=0
        One replica, after waiting 5 s: r=1&read-delay=5000
        Two replicas: r=2&read-delay=0
        All three replicas: r=3&read-delay=0
    require:
      - need: Sooner or later, the app sees every saved playlist.
        cases: [r=1&read-delay=10000&target=99.9]
        always: reads_newest
        headline: Both messages are lost, and two replicas never catch up.
        reply: >-
          Both messages got lost, and nothing sends them again, so two replicas lack the playlist next year, too.
          Replicas don't converge just because time passes.
      - need: The job never misses a playlist saved before it starts.
        cases: [delay=1000]
        always: fresh = 1
        headline: On a slow day, {round(100 * (1 - fresh), 1)}% of the job's reads miss a saved playlist.
        reply: >-
          {if(read_delay > 0, 'The network is congested, and five seconds later, the copies are still on their way.
          "Eventually" has no deadline', '')}{if(read_delay > 0, '', 'The only replica that has the playlist so far is
          one that the job skipped. A reload fixes a stale page')}, {if(read_delay > 0, 'and', 'but')} the deleted cover
          won't come back when the replicas converge.
    lesson: >-
      Replicas converge only if missed writes are repaired, and even then, there's no deadline. Anything that you can't
      undo needs a read that's sure to meet the write.
    harder:
      scenario: counter-merge?start=10&a=3&b=2
      slots: { item: play, node: replica }
      situation: >-
        Your music app counts each playlist's plays on two replicas, and both can count plays at the same time. The
        replicas catch up by sending each other their whole state, and the same message can arrive twice.
      ask: How does a replica merge a count that it receives?
      controls:
        The merge:
          Keep the count with the later timestamp: merge=lww
          Keep each replica's highest count, and sum those: merge=pn-counter
          Add the other count to its own: merge=add-states
      require:
        - need: No play is lost.
          always: lost = 0
          headline: The replicas agree on {value}, and there were {expected} plays.
          reply: >-
            Both replicas show {value}, so they've converged, but there were {expected} plays. They agreed by dropping
            one side's writes.
        - need: No play counts twice.
          cases: [repeats=2]
          always: too_much = 0
          headline: Replica A shows {value}, and there were {expected} plays.
          reply: >-
            Each repair adds plays that were already counted, so {expected} have become {value}. A merge has to give the
            same result however often it runs.
      lesson: >-
        Each replica raises only its own count, and a merge takes the maximum for each. Order and duplicates don't
        matter, so the replicas converge on the right total.

  - id: shared-playlist
    scenario: multi-leader
    slots: { region-a: West, region-b: East, value-a: Jolene, value-b: Yesterday }
    names: { Client A: Mia, Client B: Leo }
    situation: >-
      Mia and Leo share a playlist, which is stored in two regions. Each region saves a change on its own, and then
      sends its whole list to the other one. No message is lost, and no song is ever removed. Now and then, they each
      add a song at the same moment, in different regions.
    ask: What does a region do with the list that it receives, and would a faster link help?
    controls:
      A region keeps:
        The list that arrived last: policy=last-arrival
        The songs from both lists: policy=merge
        The list with the later timestamp: policy=lww
      The link takes: { 100 ms: delay=100, 10 ms: delay=10 }
    require:
      - need: Once the changes stop, both regions agree.
        always: west = east
        headline: Every message arrived, and the regions still disagree.
        reply: >-
          The two messages crossed{if(delay = 10, ', even on the faster link,', ',')} so the regions swapped lists, and
          they'll stay that way. Delivering every change isn't enough: the result has to be the same in any order.
      - need: No saved song is lost.
        always: no_silent_loss
        headline: The regions agree, and a saved song is gone.
        reply: >-
          The regions converged, on a list without one of the songs. That write isn't late, it's lost{if(delay = 10, ',
          and a faster link only makes that rarer', '')}.
    lesson: >-
      Eventual consistency only promises that replicas agree, not that they keep every write. Merging the additions
      gives the same list in any order, at any link speed.
    harder:
      slots: { region-a: West, region-b: East, value-a: Road trip, value-b: Summer }
      situation: >-
        Mia and Leo share a playlist, which is stored in two regions. Each region saves a change on its own, and then
        sends it to the other one. No message is lost. Mia and Leo rename the playlist at the same moment, in different
        regions. Either name will do, and the app has no way to ask them.
      ask: What does a region do with the name that it receives?
      controls:
        A region keeps:
          The name that arrived last: policy=last-arrival
          The name with the later timestamp: policy=lww
          Both names: policy=merge
      require:
        - need: Once the changes stop, both regions agree.
          always: west = east
          headline: Every message arrived, and the regions still disagree.
          reply: The two messages crossed, and the regions swapped names. Each one saw a different rename arrive last.
        - need: The playlist ends up with one name.
          always: west = 'milk' or west = 'eggs'
          headline: Both regions keep both names.
          reply: Nothing is lost, but the playlist now has two names, and no one is there to pick one.
      lesson: >-
        With a fixed rule for ties, the later timestamp picks the same winner everywhere. It drops the other write,
        which you can afford for a name.
