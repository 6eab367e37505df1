points:
  - A majority is more than half of all voters, including those that are down.
  - Any two majorities overlap, so only one group can commit.
  - Surviving f failures takes 2f + 1 voters.
  - Every write waits for a majority, so extra voters aren't free.
say: A side needs more than half of all votes to continue, and after a split, there may be no such side.

takes:
  - id: upgrade-and-crash
    scenario: cluster-size?outage=nodes
    situation: You run etcd. While one node is down for an upgrade, another can crash.
    ask: How many nodes do you run, and do they all vote?
    controls:
      Nodes: { 3: n=3, 4: n=4, 5: n=5, 6: n=6, 7: n=7, 8: n=8 }
      The last node:
        Votes: last=voter
        Only keeps a copy: last=non-voter
    require:
      - need: Writes continue with any two nodes down.
        cases: [down=2]
        always: majority_up
        headline: With two voters down, there's no majority.
        reply: >-
          {if(last = 'voter', 'All of your nodes vote', 'The copy has no vote')}, so you need {majority} of
          {if(last = 'voter', n, n - 1)} voters, and have {if(last = 'voter', n, n - 1) - down}. A majority is more
          than half of all voters, including those that are down.
      - need: A write waits for at most three nodes, leader included.
        cases: [down=0]
        always: majority <= 3
        headline: Each write waits for {majority} nodes.
        reply: >-
          With {if(last = 'voter', n, n - 1)} voters, each write waits for {majority}.
          {if(tolerance = 2, 'The last vote raised the majority, and you survive no more crashes for it.',
          'You survive more crashes than you were asked to, and every write pays for that.')}
    lesson: >-
      A majority of five voters is three, so two can be down. Any two groups of three share a voter, so the next leader
      has every committed write.
    harder:
      situation: >-
        You run etcd, which commits a write once a majority of its voters have it. Upgrades take down two nodes at a
        time, and a third can crash during an upgrade.
      ask: How many nodes do you run, and do they all vote?
      controls:
        Nodes: { 4: n=4, 5: n=5, 6: n=6, 7: n=7, 8: n=8, 9: n=9 }
        The last node:
          Votes: last=voter
          Only keeps a copy: last=non-voter
      require:
        - need: Writes continue with any three nodes down.
          cases: [down=3]
          always: majority_up
          headline: With three voters down, there's no majority.
          reply: >-
            {if(last = 'voter', 'All of your nodes vote', 'The copy has no vote')}, so you need {majority} of
            {if(last = 'voter', n, n - 1)} voters, and have {if(last = 'voter', n, n - 1) - down}. A majority is more
            than half of all voters, including those that are down.
        - need: A write waits for at most four nodes, leader included.
          cases: [down=0]
          always: majority <= 4
          headline: Each write waits for {majority} nodes.
          reply: >-
            With {if(last = 'voter', n, n - 1)} voters, each write waits for {majority}.
            {if(tolerance = 3, 'The last vote raised the majority, and you survive no more crashes for it.',
            'You survive more crashes than you were asked to, and every write pays for that.')}
      lesson: Surviving f failures takes 2f + 1 voters, so three failures take seven voters, with a majority of four.

  - id: copy-for-analytics
    scenario: cluster-size?outage=nodes
    situation: >-
      Your Raft cluster has three voters. Analytics wants a fourth copy of the data for its own queries, and it may be a
      little stale.
    ask: How many nodes do you run, and do they all vote?
    controls:
      Nodes: { 3: n=3, 4: n=4, 5: n=5, 6: n=6, 7: n=7, 8: n=8 }
      The last node:
        Votes: last=voter
        Only keeps a copy: last=non-voter
    require:
      - need: Writes continue with any one node down.
        cases: [down=1]
        always: majority_up
        headline: With one voter down, there's no majority.
        reply: >-
          {if(last = 'voter', 'All of your nodes vote', 'The copy has no vote')}, so you need {majority} of
          {if(last = 'voter', n, n - 1)} voters, and have {if(last = 'voter', n, n - 1) - down}. A majority is more
          than half of all voters, including those that are down.
      - need: A write waits for at most two nodes, leader included.
        cases: [down=0]
        always: majority <= 2
        headline: Each write waits for {majority} nodes.
        reply: >-
          With {if(last = 'voter', n, n - 1)} voters, each write waits for {majority}.
          {if(tolerance = 1, 'The last vote raised the majority, and you survive no more crashes for it.',
          'You survive more crashes than you were asked to, and every write pays for that.')}
      - need: There are at least four copies.
        cases: [down=0]
        always: copies >= 4
        headline: There are only {copies} copies.
        reply: The cluster is fine, but analytics has no copy of its own. More copies don't have to mean more votes.
    lesson: >-
      Only voters count toward a majority. It's still two of three, and the fourth node gets every write without anyone
      waiting for it.
    harder:
      situation: >-
        Your Raft cluster commits a write once a majority of its voters have it. You need at least six copies of the
        data, and each node holds one. One copy is for analytics, and may be a little stale. Any two nodes can be down
        at the same time.
      ask: How many nodes do you run, and do they all vote?
      require:
        - need: Writes continue with any two nodes down.
          cases: [down=2]
          always: majority_up
          headline: With two voters down, there's no majority.
          reply: >-
            {if(last = 'voter', 'All of your nodes vote', 'The copy has no vote')}, so you need {majority} of
            {if(last = 'voter', n, n - 1)} voters, and have {if(last = 'voter', n, n - 1) - down}. A majority is more
            than half of all voters, including those that are down.
        - need: A write waits for at most three nodes, leader included.
          cases: [down=0]
          always: majority <= 3
          headline: Each write waits for {majority} nodes.
          reply: >-
            With {if(last = 'voter', n, n - 1)} voters, each write waits for {majority}.
            {if(tolerance = 2, 'The last vote raised the majority, and you survive no more crashes for it.',
            'You survive more crashes than you were asked to, and every write pays for that.')}
        - need: There are at least six copies.
          cases: [down=0]
          always: copies >= 6
          headline: There are only {copies} copies.
          reply: The cluster is fine, but you're a copy short. More copies don't have to mean more votes.
      lesson: Five voters survive two failures, with a majority of three. A sixth vote would raise it to four.
