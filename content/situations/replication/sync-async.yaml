points:
  - If the leader confirms before a replica has the write, a failover can lose it.
  - Waiting for a replica costs a round trip, and writes stall if too few replicas answer.
  - Replicas that I didn't wait for may lack the write, so it matters which one I promote.
say: If a commit waits for just one replica, the others may lack it, so it matters which one we promote.

takes:
  - question: replication/one-replica-left-to-promote
  - id: when-to-confirm-an-order
    situation: >-
      Your orders database has a leader and two replicas in nearby zones. If the leader dies, you can't lose a confirmed
      order. Orders also have to keep working while either replica reboots.
    ask: When do you confirm an order, and which replica do you promote?
    options:
      - text: When either replica has it. I promote the one with the longer log.
      - text: Once one replica has it. I promote whichever answers first.
        reply: The replica that you didn't wait for may lack the last orders. Promote that one, and they're gone.
      - text: Once both replicas have it. I promote whichever answers first.
        reply: That loses nothing, but each commit now needs both replicas. When one reboots, orders stop.
      - text: Once the leader has it on disk. I promote the one with the longer log.
        reply: Even the longer log can lack orders that only the leader had, and you've already confirmed those.
    lesson: >-
      Waiting for either replica costs a round trip, and puts each confirmed order on two machines. The other replica
      may be behind, so the failover has to compare both logs.
