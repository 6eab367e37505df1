points:
  - A label doesn't tell me what happens. The operation and its settings do.
  - "The C in CP means linearizable: no read is stale, even during a partition."
  - A cut-off node that answers on its own can be stale, even if it thinks that it's the leader.
say: Instead of picking a label, I'd cut the link and say what each operation does on each side.

takes:
  - question: failures/myth-majority-reads-are-cp
  - id: a-cp-store-and-local-reads
    situation: >-
      A vendor calls its three-node store CP, because writes need a majority. Your service reads permissions with a
      setting that lets any node answer from its own copy. One node gets cut off, and the other two commit a change that
      revokes a user's access.
    ask: What does a read on the cut-off node return, what does that say about the label, and why?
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
