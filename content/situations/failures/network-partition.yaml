points:
  - "A node can't tell a partition from a crash: the other side may still be running."
  - If both sides keep writing the same data, they diverge.
  - So only a group with a majority of all the votes commits. There's at most one.
  - The side that's cut off has to refuse writes, and what it reads may be stale.
say: Only a group with a majority of the votes can commit. There's at most one, and there may be none.

takes:
  - id: firewall-change
    scenario: partition?n=5&keys=1&duration=60
    slots: { item: item, key: buyer }
    names: { "1": Ana, "3": Ben, "4": Ben, old: unsold, reads: sold to, saved: sold to }
    situation: >-
      Your inventory database has five nodes. A bad firewall rule can split them anywhere, for any length of time, and
      clients still reach both sides. A teammate wants to add a witness, a sixth vote with no data, to break ties. It
      could end up on either side.
    ask: Who takes writes during a split, and do you add the witness?
    controls:
      Writes are taken by:
        Any side, after a long timeout: policy=accept
        Only a side with a majority: policy=majority
        A majority, and the leader until it's told to stop: policy=old-leader
      The witness:
        Leave it out: witness=off
        Add it: witness=on
    require:
      - need: The last item is never sold on both sides.
        cases: [a=3&b=2]
        always: conflicts = 0
        headline: Both sides sell the last item.
        reply: >-
          {if(policy = 'accept', 'Each side took the silence for a crash', 'The majority elected a new leader while the
          old one carried on')}, so both sold the last item. {if(policy = 'accept', 'A partition can outlast any
          timeout.', 'No message can cross the split to tell it to stop.')}
      - need: A side with three of the five nodes keeps selling.
        cases: [a=3&b=2, a=2&b=3]
        always: progress
        headline: Each side has three of six votes, and both stop.
        reply: >-
          The witness landed with the two nodes, so each side has three votes, and needs four. Five votes can't tie, and
          your sixth created one.
    lesson: >-
      A node can't tell a partition from a crash, so it counts votes instead of guessing. At most one side has three of
      five, and the other waits and catches up.
    harder:
      scenario: partition?n=6&a=3&b=3&keys=1&duration=60
      situation: >-
        Your inventory database has six voting nodes, three in each of two data centers. The link between the data
        centers can fail for any length of time, while clients keep reaching both sides. You can add a witness, a vote
        with no data, at a third site. During such a failure, it would reach only the first data center.
      ask: Who takes writes while the link is down, and do you add the witness?
      controls:
        Writes are taken by:
          Only a side with a majority: policy=majority
          Any side, after a long timeout: policy=accept
        The witness:
          Leave it out: witness=off
          Add it: witness=on
      require:
        - need: The last item is never sold on both sides.
          always: conflicts = 0
          headline: Both sides sell the last item.
          reply: Each side took the silence for a crash, and carried on. A partition can outlast any timeout.
        - need: One data center keeps selling.
          always: progress
          headline: Each side has three of six votes, and both stop.
          reply: All six nodes are healthy, but each side has only half of the votes. Neither can commit anything.
      lesson: An even split leaves no majority. Here the witness is a seventh vote, and gives one side four.

  - id: three-islands
    scenario: partition?keys=1&duration=60
    slots: { item: order, key: order, side-a: Main, side-b: Second, side-c: Third }
    names: { "1": paid, "2": void, "3": void, "4": void, "5": held, "6": held, old: open }
    situation: >-
      Your order database runs in three data centers, and the main one has most of your customers. A backbone failure
      cuts all three off from each other. Every node stays up, and its local clients still reach it.
    ask: Who takes writes, and where do you put the nodes?
    controls:
      Writes are taken by:
        Any group, after a long timeout: policy=accept
        Only a group with a majority: policy=majority
      Main + second + third:
        2 + 2 + 1: n=5&a=2&b=2
        3 + 1 + 1: n=5&a=3&b=1
        3 + 2 + 1: n=6&a=3&b=2
        3 + 2 + 2: n=7&a=3&b=2
    require:
      - need: No order is changed in two places.
        always: conflicts = 0
        headline: All three groups change the same order.
        reply: >-
          Each group took the silence for a crash, and carried on, so you have three histories to merge. A partition can
          outlast any timeout.
      - need: The main data center keeps taking writes.
        always: writers = 'side A'
        headline: No group has a majority.
        reply: >-
          The main data center has {a} of {n} votes, and needs {majority}{if(a > b, ', even as the largest group', '')}.
          Every node is up, and no one can write.
    lesson: >-
      Only a group with more than half of all votes can commit, and a three-way split may leave none. Three of five keep
      the main data center going, at a price: if you lose it, everything stops.
    harder:
      scenario: partition?n=5&a=3&b=1&keys=1&duration=60
      situation: >-
        Your order database has five nodes: three in the main data center, and one in each of two small ones. A backbone
        failure cuts all three data centers off from each other, but customers can reach their local nodes. Customers at
        the small data centers can wait to change an order, but they want to see it, even if it's out of date.
      ask: What does a node without a majority do?
      controls:
        It:
          Refuses everything: policy=majority
          Serves reads, and refuses writes: policy=local-reads
          Serves reads and writes: policy=accept
      require:
        - need: No order is changed in two places, but a read may be out of date.
          always: conflicts = 0
          headline: All three groups change the same order.
          reply: The small data centers only needed reads. You have three groups' conflicting changes to merge.
        - need: Everyone can see an order.
          always: stale_reads >= 1
          headline: The small data centers answer nothing.
          reply: Those nodes have a copy that their customers would accept, and they return errors instead.
      lesson: >-
        A cut-off node can serve stale reads without creating a second history. When the link is back, it only has to
        catch up.
