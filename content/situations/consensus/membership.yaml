points:
  - Changing the voters changes the majority, and a new voter counts even if it never answers.
  - A membership change goes through the log, so it needs a majority, too.
  - To keep a majority up, I remove dead voters first, and let new nodes catch up before they vote.
say: The new node joins as a learner, catches up, and then gets its vote.

takes:
  - question: consensus/a-mistyped-address
    answer: >-
      Writes stop, and the cluster can't undo the change by itself. A voter counts as soon as it's on the member list,
      whether or not it ever answers. With four voters, a majority is three, and only two are alive. I can't just remove
      the mistyped voter, because that change goes through the log, and needs three votes, too. That's why I'd remove
      the dead node first, and add the replacement as a learner, which has no vote. It takes an extra step, but then a
      wrong address does no harm.
  - id: replacing-a-dead-voter
    situation: >-
      One of three voters in your Raft cluster has died for good, and the other two are taking writes. Its replacement
      will need an hour to copy the data. You change one member at a time, and writes have to keep working, even if the
      replacement fails to start.
    ask: In what order do you make the changes?
    options:
      - text: Remove the dead voter, add the new node as a learner, and promote it later.
      - text: Add the new node as a voter, let it catch up, and remove the dead one later.
        reply: >-
          With four voters, a majority is three, and only two are ready. Writes stop, and so does any further change to
          the list.
      - text: Add the new node as a voter, and remove the dead one right afterward.
        reply: >-
          The removal goes through the log, and now needs three of four votes. If the new node doesn't start, you're
          stuck.
      - text: Edit the member list on both live nodes, and restart them one at a time.
        reply: The list has to change through the log. And while either node restarts, the other has no majority.
    lesson: >-
      A voter counts toward the majority whether or not it answers, and each change needs a majority, too. A learner
      catches up without counting.
    answer: >-
      I'd remove the dead voter first, add the new node as a learner, and promote it once it has caught up. After the
      removal, the two live nodes are the whole list, so they can keep committing. A learner has no vote, so it does no
      harm if it's slow or never starts. Adding it as a voter first would raise the majority to three of four, with only
      two ready. Writes would stop, and so would any change to undo that. The cost is that we can't survive another
      failure until the promotion.
