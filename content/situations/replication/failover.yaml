points:
  - The new leader has only what had reached it, so a failover can lose confirmed writes.
  - To lose none, commits have to wait for a replica, and I have to promote one that has them all.
  - The old leader may still be running, so I fence it before another one takes writes.
say: A failover can lose confirmed writes, unless commits wait for a replica and we promote one that has them all.

takes:
  - id: silent-leader-two-replicas
    situation: >-
      Your booking database confirms a commit once either of its two replicas has it. The leader has stopped answering
      your monitor, but some app servers may still reach it. Both replicas are reachable. You can't lose a confirmed
      booking, or sell a room twice.
    ask: How do you fail over?
    options:
      - text: Fence the old leader, then promote whichever replica is further ahead.
      - text: Promote the replica with the longer log, then tell the old leader to stop.
        reply: You can't count on reaching it. Until you do, it can keep confirming bookings through the other replica.
      - text: Fence the old leader, then promote the replica with the lighter load.
        reply: Each commit waited for only one replica. The one that you picked may lack confirmed bookings.
      - text: Wait a minute to be sure it's dead, then promote the replica with the longer log.
        reply: No timeout tells a dead leader from an unreachable one. It may still be taking bookings.
    lesson: >-
      Silence doesn't mean that the old leader has stopped, so you fence it first. After that, the longer of the two
      logs has every confirmed booking.
  - id: runbook-that-promises-no-loss
    situation: >-
      Your payments database replicates asynchronously to two replicas. If the leader misses its health checks for 30
      seconds, a script promotes the replica with the longer log, and updates DNS. The runbook promises no lost
      payments, and only one leader at a time.
    ask: What do you have to add to keep those promises?
    options:
      - text: Commits that wait for a replica, and a way to shut out the old leader.
      - text: Only fencing of the old leader, since we promote the longer log.
        reply: >-
          The longer log has only what reached it. The leader confirmed its last payments without waiting for either
          replica.
      - text: Only commits that wait for a replica, since DNS moves clients off the old leader.
        reply: >-
          Clients cache addresses, and keep connections open. The old leader may still be running, and confirm payments
          through the other replica.
      - text: A longer timeout, so that the replicas catch up and the leader is dead.
        reply: >-
          Replicas can't catch up from a leader that they can't reach. And a silent leader may still be running, however
          long you wait.
    lesson: >-
      A new leader has only what had reached it, so commits have to wait for a replica. The old leader may only be cut
      off, so something has to stop its writes.
