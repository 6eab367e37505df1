points:
  - A label doesn't tell me what happens. The operation and its settings do.
  - "The C in CP means linearizable: no read is stale, even during a partition."
  - A cut-off node that answers on its own can be stale, even if it thinks that it's the leader.
say: Instead of picking a label, I'd cut the link and say what each operation does on each side.

takes:
  - id: a-primary-that-is-cut-off
    situation: >-
      A game keeps each player's gold in a replicated store that's sold as CP. Writes need a majority, and your reads go
      to the primary, which answers from its own copy of the committed data. The primary gets cut off, and the others
      elect a new one, where a player spends 50 of her 200 gold. The old primary hasn't noticed yet.
    ask: What does a read return there, and what does that say about the label?
    options:
      - text: 200 gold, so these reads aren't linearizable.
      - text: 200 gold, which is consistent, since it was committed.
        reply: It was committed once, but a later write has finished. The C in CP rules out that read.
      - text: 150 gold, since a primary has every committed write.
        reply: It only thinks that it's the primary. The new write never reached it.
      - text: An error, since a CP store refuses without a majority.
        reply: You're reasoning from the label. These writes ask a majority, but these reads don't ask anyone.
    lesson: >-
      A label doesn't cover every operation and setting. For a linearizable read, the primary has to make sure that it
      still leads, for example by asking a majority.
    answer: >-
      The old primary returns 200 gold. It answers from its own copy, and the purchase was committed on the other side,
      where it can't see it. That read misses a finished write, so it isn't linearizable, whatever the label says. It's
      tempting to expect an error from a CP store, but only the writes ask a majority here. For a current balance, I'd
      have the primary confirm with a majority that it still leads. That costs a round trip, and reads fail while it's
      cut off.
  - id: a-cp-store-and-local-reads
    situation: >-
      A vendor calls its three-node store CP, because writes need a majority. Your service reads permissions with a
      setting that lets any node answer from its own copy. One node gets cut off, and the other two commit a change that
      revokes a user's access.
    ask: What does a read on the cut-off node return, and what does that say about the label?
    options:
      - text: The old permission, so these reads aren't linearizable.
      - text: An error, since a CP store refuses without a majority.
        reply: You're reasoning from the label. With this setting, the node answers without asking anyone.
      - text: The new permission, since a majority has committed it.
        reply: That majority doesn't include this node, and nothing can reach it. It only has its own copy.
      - text: The old permission, which still counts as the C in CP.
        reply: That C means linearizable. A read that misses a finished write isn't.
    lesson: >-
      The operation and its settings decide what happens, not the label. These writes need a majority, but these reads
      can be stale.
    answer: >-
      The cut-off node returns the old permission, so the user still gets in. The change was committed by the other two
      nodes, and this one answers without asking them. The C in CP means linearizable, and a read that misses a finished
      write isn't. I can't expect an error just because of the label, since the operation and its settings decide what
      happens. For permissions, I'd use reads that check with a majority. They're slower, and they fail on a node that's
      cut off.
