points:
  - A design is only safe against the kinds of failure that it assumes.
  - "Real nodes don't just stop: they can be slow, half working, or back after a restart."
  - I can't tell for certain from outside whether a node is healthy, slow, or dead.
say: I assume that nodes crash and come back, but don't lie.

takes:
  - id: standby-that-assumes-a-crash
    situation: >-
      A standby starts writing to a shared disk once the primary has missed its heartbeats for ten seconds. If both ever
      write, the data is corrupted. The design is proven correct, assuming that a silent node has stopped for good.
    ask: Is it safe in production?
    options:
      - text: "No: a silent primary may only be paused, and write again."
      - text: "Yes: the proof covers every way that the primary can fail."
        reply: The proof covers only the failures that it assumes. A real node can stall, and then carry on.
      - text: Yes, once the timeout is longer than any pause that we've seen.
        reply: That makes it rarer, not safe. From outside, you still can't tell a long pause from a crash.
      - text: "No: it takes a Byzantine protocol, in case the primary lies."
        reply: No one has to lie for this to break. An honest primary that wakes up from a pause is enough.
    lesson: >-
      A design is only safe against the failures in its model. Real nodes can be slow or come back, and a timeout can't
      tell you which, so the disk has to shut out the old primary.
    answer: >-
      No, it isn't safe. The proof assumes that a silent node has stopped for good, but a real primary can pause for
      more than ten seconds, and then carry on writing. Then both write, and the data is corrupted. A longer timeout
      only makes that rarer, because I can't tell a pause from a crash. No one is lying, so I don't need a Byzantine
      protocol. I'd have the disk shut out the old primary before the standby writes. That takes storage that supports
      fencing, and adds a step to each failover.
  - id: votes-kept-in-memory
    situation: >-
      Three nodes elect a leader by majority, and each keeps its vote only in memory. The protocol is proven correct for
      nodes that crash and never return. In production, a crashed process restarts within a second, under the same ID,
      and its peers may not notice.
    ask: Does the proof still protect you?
    options:
      - text: "No: a node can restart, forget its vote, and vote again."
      - text: "Yes: a node that comes back is a milder failure than one that doesn't."
        reply: >-
          It's a different failure, not a milder one. A node that's gone can't vote twice, and one that has forgotten
          its vote can.
      - text: "Yes: a majority is enough, as long as only one node fails at a time."
        reply: Two majorities can share just one node. If that one forgets its vote, both candidates win.
      - text: "No: three nodes are too few, and it takes five to survive a restart."
        reply: Two majorities of five can also share just one node. The vote has to survive the restart.
    lesson: >-
      The proof assumes crash-stop, and production is crash-recovery. For that model, a node has to store its vote on
      disk before it answers.
    answer: >-
      No. The proof is for nodes that crash and stay down, but ours come back without their memory. A node can vote for
      one candidate, restart, and vote for another in the same election. Each candidate then has two of three votes, so
      we get two leaders. A restart sounds milder than a permanent crash, but it's a different failure. Five nodes don't
      help either, because two majorities can still share just one node. I'd store each vote on disk before answering,
      which costs a disk write per vote.
