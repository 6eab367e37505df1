points:
  - If messages can take arbitrarily long, a slow node looks the same as a crashed one.
  - Then no deterministic protocol can be both safe and sure to decide, if a node may crash.
  - Real protocols stay safe regardless, and rely on timeouts only to make progress.
say: Raft doesn't trade safety for progress. With bad timing, it stops accepting writes.

takes:
  - id: flp-and-etcd
    situation: >-
      You propose etcd, which uses Raft, for leader election. A colleague objects: "FLP proves that consensus is
      impossible if even one node can crash." Your network sometimes delays messages for a long time.
    ask: What does FLP mean for your cluster?
    options:
      - text: It may stop deciding while delays last, but it never decides wrongly.
      - text: It may decide wrongly while delays last, but it never stops deciding.
        reply: You have it backward. Raft's safety doesn't depend on timing, and progress is what it gives up.
      - text: Nothing, because timeouts tell it for certain which nodes have crashed.
        reply: A timeout is a guess. A slow node and a crashed one look the same.
      - text: Nothing, because FLP only applies to networks that lose their messages.
        reply: In FLP's model, every message arrives. It's enough that they can take arbitrarily long.
    lesson: >-
      With unbounded delays, no deterministic protocol is both safe and sure to decide if a node may crash. Raft stays
      safe, and relies on timing only for progress.
    answer: >-
      FLP means that my cluster may stop deciding while messages are delayed, but not that it will decide wrongly. It
      proves that no safe deterministic protocol is guaranteed to finish if delays have no bound and a node may crash.
      Timeouts don't get around that, because a slow node looks just like a crashed one. Raft's safety comes from
      majorities and terms, and it only uses timeouts to make progress. So the cost is availability. On a bad network,
      elections can fail and writes wait, and I'd tune the election timeout with that in mind.
  - id: a-deadline-for-every-decision
    situation: >-
      A team is designing a deterministic consensus protocol for three nodes. Every message arrives, but delays have no
      upper bound. The spec promises that nodes never disagree, and that they always decide, even if one crashes.
    ask: Which of these promises can they keep?
    options:
      - text: Agreement always, and a decision once messages are fast enough.
      - text: Both, if they treat a node as crashed after a long enough timeout.
        reply: No timeout is long enough when delays have no bound. The node that you gave up on may only be slow.
      - text: Both, if they wait for a majority instead of for all three nodes.
        reply: >-
          Majorities keep them from disagreeing. With bad timing, one attempt after another can still be interrupted.
      - text: Neither, since no protocol can be safe on a network like that.
        reply: FLP doesn't rule out safety. Paxos and Raft never disagree, however late the messages are.
    lesson: >-
      A slow node looks like a crashed one, so a safe deterministic protocol has a run in which it never decides. Real
      ones keep agreement, and use timeouts to make progress.
    answer: >-
      They can always keep agreement, but they can only promise a decision once messages are fast enough for a while.
      That's the FLP result. With unbounded delays, a slow node looks like a crashed one, so any safe deterministic
      protocol has a run in which it never decides. A longer timeout doesn't fix that, because a message can always take
      longer. Majorities prevent disagreement, but one attempt after another can be interrupted. So I'd change the spec
      to what Raft and Paxos promise, and accept that the system stalls while the network is bad.
