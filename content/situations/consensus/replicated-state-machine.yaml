points:
  - Every node applies the same commands from the log, in the same order.
  - A command must have the same effect on every node, and on every replay, or the copies diverge.
  - So whatever affects the result goes into the log, such as the time or a change of rules.
say: I ship both rules, then switch with an entry in the log, so every node changes at the same point.

takes:
  - question: consensus/new-rounding-in-the-state-machine
    answer: >-
      I'd ship a release that knows both rules, and once every node runs it, commit a log entry that switches to the new
      rule. Each node then changes at the same position in the log, even when it replays the log after a restart. A
      config flag or a switch at midnight would reach each node at a different position, so their balances would drift
      apart, and Raft wouldn't notice. The cost is that snapshots have to record the active rule, the old code stays for
      replays, and I can't go back to the old release afterward.
  - id: coupon-expiry-on-three-nodes
    situation: >-
      Three Raft nodes store coupons. To apply the command "redeem coupon 7", each node checks its own clock to see
      whether the coupon has expired. All three logs are identical, but after one node restarts and replays its log, its
      balances differ.
    ask: What do you change?
    options:
      - text: Have the leader put a timestamp in the command, and check expiry against it.
      - text: Keep the clocks tightly in sync, so that every node reads the same time.
        reply: >-
          Nodes apply an entry at different moments, and a replay can come days later. Even perfect clocks then give
          different answers.
      - text: Have every node apply the command at the same time, before it's confirmed.
        reply: Each still reads its own clock, and a replay reads it again, much later.
      - text: Compare the logs after each restart, and copy any entries that differ.
        reply: The logs are already identical. It's the same command that has different effects.
    lesson: >-
      The same log gives the same state only if each command is deterministic. Anything that affects the result, such as
      the time, has to be in the log.
    answer: >-
      I'd have the leader put a timestamp into the command, and have every node check the expiry against that. Identical
      logs only give identical states if each command has the same effect everywhere, and reading the local clock breaks
      that. With the time in the log, even a replay gets the same result. Synchronizing the clocks doesn't help, because
      nodes apply an entry at different moments, and a replay can come days later. The cost is that I trust the leader's
      clock. If it's off, a coupon expires early or late, but all nodes agree.
