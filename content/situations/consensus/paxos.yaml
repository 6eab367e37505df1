points:
  - A proposer needs promises from a majority, and each promise rules out lower rounds.
  - Any two majorities overlap, so the proposer hears of any value that may have been chosen.
  - It has to propose the reported value with the highest round, and its own only if there's none.
say: A new proposer may have to finish what an earlier one started.

takes:
  - question: consensus/myth-vote-in-two-phases
    answer: >-
      It has to propose X, and give up on Y. A's promise reports that it accepted X, and the proposer can't know whether
      C has accepted it, too. If so, X is already chosen, and proposing Y could get a second value chosen. Any two
      majorities overlap, so if a value was chosen, some promise reports it. That's why a proposer adopts the reported
      value with the highest round, a rule that the summary leaves out. Waiting for C would let one crash block us. The
      price is that a proposer sometimes finishes someone else's proposal.
  - id: promises-that-report-two-values
    situation: >-
      Paxos runs with five acceptors. A proposer that wants Z gets promises for round 5 from three of them. Two report
      that they accepted X in round 1, and the third reports Y in round 3. The other two acceptors don't answer.
    ask: What does the proposer do next?
    options:
      - text: It proposes Y, which has the highest round.
      - text: It proposes X, which has the most reports.
        reply: >-
          Reports aren't votes. The two silent acceptors may also have accepted Y in round 3, and then Y is already
          chosen.
      - text: It proposes Z, since no value has a majority.
        reply: You've only heard from three. With the two silent acceptors, Y may already have a majority.
      - text: It waits, since it needs all five reports.
        reply: >-
          Any majority is enough, because it overlaps with any majority that chose a value. Waiting for all five lets
          one crash block you.
    lesson: >-
      A majority's promises rule out lower rounds, and report any value that may have been chosen. If one was, it's the
      one with the highest round.
    answer: >-
      It proposes Y, because Y was accepted in the highest round that's reported. The two silent acceptors may have
      accepted Y in round 3 as well, and then Y is already chosen. It doesn't matter that X has more reports. If X had
      been chosen in round 1, the proposer of round 3 would have heard of it, and proposed X. There's no need to wait
      for all five, since my majority overlaps with any majority that chose a value. The price is that the proposer
      gives up its own value, Z.
