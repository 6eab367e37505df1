points:
  - I copy a snapshot, and then replay the changes that were made during the copy.
  - "Only one node takes writes at a time: the old owner stops, the new one catches up, and then I switch."
  - Clients can have an outdated map, so the old owner has to reject or redirect them.
say: Snapshot, stream the changes, pause writes for a moment, switch. At any time, only one node takes writes.

takes:
  - id: moving-a-busy-partition
    situation: >-
      You're moving a busy partition to a new node, and copying it takes an hour. You can pause its writes for a few
      seconds, but can't lose any. Clients cache the routing map for a minute.
    ask: What are the steps of the move?
    options:
      - text: Copy, replay the changes, block writes on the old node, apply the last few, and switch.
      - text: Copy, block writes on the old node, and switch the map right away.
        reply: The copy is a snapshot from an hour ago. Every write since then is only on the old node.
      - text: Copy, replay the changes until caught up, stop replaying, and switch the map.
        reply: >-
          For a minute, clients with the old map keep writing to the old node. Those writes never reach the new one.
      - text: Have the old node refuse writes, copy everything, and then switch the map.
        reply: That loses nothing, but writes are down for an hour. You have a few seconds.
    lesson: >-
      Replaying the changes shrinks the pause to the last few writes. The old node keeps refusing afterward, so a client
      with an outdated map can't write to the wrong place.
  - question: partitioning/switching-a-customers-shard
