points:
  - A majority is more than half of all voters, so exactly half isn't enough.
  - An even number of voters survives no more crashes than the odd number below it.
  - With a larger majority, each write waits for more nodes, and is stored on more.
say: An even number of voters survives no more crashes than the odd number below it.

takes:
  - id: one-more-to-be-safe
    scenario: cluster-size
    names: { site: zone }
    situation: >-
      Your etcd cluster has three voters, one in each of zones A, B, and C. A teammate wants to add a fourth, to be
      safe. Zone A has spare machines, so it gets at least two voters, and the rest are spread evenly over B and C.
    ask: How many voters do you run, and how many of them in zone A?
    controls:
      Voters: { 4: n=4&b=1, 5: n=5&b=1, 6: n=6&b=2 }
      In zone A: { 2: a=2, 3: a=3 }
    require:
      - need: Writes continue with any two voters down.
        cases: [outage=nodes&down=2]
        always: majority_up
        headline: Two of four voters aren't a majority.
        reply: >-
          The fourth voter raised the majority to three, so the second crash still stops you. Four survive no more
          crashes than three.
      - need: Writes continue if zone A is lost.
        cases: [outage=site-a]
        always: majority_up
        headline: Without zone A, there's no majority.
        reply: >-
          Zone A took {a} of your {n} votes with it, and {if(2 * a = n, 'half is not a majority', 'the other two are a
          minority')}. Before you added voters, you could lose any zone.
      - need: A write waits for at most three voters, leader included.
        cases: [outage=nodes&down=0]
        always: majority <= 3
        headline: Each write waits for {majority} voters.
        reply: Six voters survive two crashes, just like five. The sixth only makes each write wait for one more.
    lesson: >-
      From three, go to five: the majority is three, so two can be down. With at most two in any zone, so can a whole
      zone.
    harder:
      scenario: cluster-size
      situation: >-
        Your etcd cluster runs in two zones, A and B, and every voter that isn't in A goes to B. Zone B has regular
        outages. Zone A rarely fails, and manual recovery is acceptable if it does. A teammate suggests splitting the
        voters evenly between the zones.
      ask: How many voters do you run, and how many of them in zone A?
      controls:
        Voters: { 4: n=4&b=4, 5: n=5&b=5, 6: n=6&b=6 }
        In zone A: { 2: a=2, 3: a=3 }
      require:
        - need: Writes continue if zone B is lost.
          cases: [outage=site-b]
          always: majority_up
          headline: Without zone B, there's no majority.
          reply: >-
            Zone A has {a} of {n} votes, and needs {majority}. {if(2 * a = n, 'With an even split, losing either zone
            stops you.', 'You put the majority in the zone that keeps failing.')}
        - need: Writes continue with any two voters down.
          cases: [outage=nodes&down=2]
          always: majority_up
          headline: Two of four voters aren't a majority.
          reply: Four voters need three for a majority, so the second crash stops you.
      lesson: >-
        With two zones, only one can have a majority, so give it to the one that you trust more. An even split gives it
        to neither.

  - id: three-disks
    scenario: cluster-size?outage=nodes
    situation: >-
      Your Raft cluster commits a write once a majority of its voters have it on disk. An auditor requires every
      committed write to be on at least three disks. You have up to four machines, and a teammate says that even sizes
      don't work.
    ask: How many nodes do you run, and do they all vote?
    controls:
      Nodes: { 2: n=2, 3: n=3, 4: n=4 }
      The last node:
        Votes: last=voter
        Only keeps a copy: last=non-voter
    require:
      - need: Writes continue with any one node down.
        cases: [down=1]
        always: majority_up
        headline: One crash stops the cluster.
        reply: >-
          {if(majority = 1, 'You have only one voter, and a copy has no vote.', 'You have two voters, and a majority of
          two is both.')} One crash stops all writes.
      - need: A write is on three disks by the time it commits.
        cases: [down=1]
        always: majority >= 3
        headline: A write commits once {majority} voters have it.
        reply: >-
          With three voters, a write commits on two disks{if(last = 'non-voter', ', because no one waits for the copy',
          '')}. An odd size gets the most availability from its votes, but the auditor asked for durability.
    lesson: >-
      Four voters are safe, and their majority is three, so each committed write is on three disks. The fourth vote buys
      durability: you still survive only one crash.
    harder:
      scenario: cluster-size?outage=nodes&p=99
      situation: >-
        Your Raft cluster commits a write once a majority of its voters have it. You have up to four machines. Each is
        up 99% of the time, and they fail independently. The last node can either vote, or only keep a copy of the data.
      ask: How many nodes do you run, and do they all vote?
      controls:
        Nodes: { 2: n=2, 3: n=3, 4: n=4 }
        The last node:
          Only keeps a copy: last=non-voter
          Votes: last=voter
      require:
        - need: Writes continue with any one node down.
          cases: [down=1]
          always: majority_up
          headline: One crash stops the cluster.
          reply: >-
            {if(majority = 1, 'You have only one voter, and a copy has no vote.', 'You have two voters, and a majority
            of two is both.')} One crash stops all writes.
        - need: Writes stop as rarely as these machines allow.
          cases: [down=2]
          always: availability >= 0.9997
          headline: Four voters have a majority {round(100 * availability, 2)}% of the time, and three 99.97%.
          reply: >-
            Any two crashes stop three voters or four. But four have six pairs that can fail, and three have only three,
            so you're down about twice as often.
      lesson: >-
        Three voters survive as many crashes as four, with fewer ways to lose their majority. A fourth machine can keep
        a copy without a vote.
