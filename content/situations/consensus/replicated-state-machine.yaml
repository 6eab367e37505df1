points:
  - Every node applies the same commands from the log, in the same order.
  - A command must have the same effect on every node, and on every replay, or the copies diverge.
  - So whatever affects the result goes into the log, such as the time or a change of rules.
say: I ship both rules, then switch with an entry in the log, so every node changes at the same point.

takes:
  - question: consensus/new-rounding-in-the-state-machine
  - id: coupon-expiry-on-three-nodes
    situation: >-
      Three Raft nodes store coupons. To apply the command "redeem coupon 7", each node checks its own clock to see
      whether the coupon has expired. All three logs are identical, but after one node restarts and replays its log, its
      balances differ.
    ask: What do you change, and why?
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
