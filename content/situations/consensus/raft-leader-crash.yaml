points:
  - If the leader confirms a write only once it's committed, every later leader has it.
  - An unconfirmed write may survive or vanish, depending on who has it and who wins the election.
  - No response means that the outcome is unknown, so the client retries.
  - A retry needs the same ID, so that the command runs only once.
say: No response means unknown. The client retries with the same serial number.

takes:
  - id: credit-on-two-of-five
    situation: >-
      A client asks a five-node Raft cluster to add $10 to a balance. The leader stores the command, copies it to one
      follower, and crashes before it responds. The other four elect a new leader, and the client times out. Each
      command has an ID, and the nodes remember which IDs they've applied.
    ask: What becomes of the command, and what should the client do?
    options:
      - text: It may survive or vanish, so retry with the same ID.
      - text: It's lost without a majority, so retry with a new ID.
        reply: The follower that has it can win the election, and commit it. With a new ID, you'd add $10 twice.
      - text: It survives on the follower, so don't retry at all.
        reply: The other three can elect one of themselves, and overwrite it. Then the $10 never arrives.
      - text: It may survive or vanish, so retry with a new ID.
        reply: If the first attempt survived, a new ID looks like a second command, and both run.
    lesson: >-
      An uncommitted command's fate depends on who wins the election, and the client can't tell. A retry with the same
      ID runs it once either way.
    answer: >-
      The command may survive or vanish, so the client should retry with the same ID. It was on only two of the five
      nodes, so it wasn't committed. If the follower that has it wins the election, it gets committed. If another node
      wins, it can be overwritten. The client can't tell which happened. With the same ID, the nodes recognize a
      duplicate, so the $10 is added once either way. A new ID could add it twice, and not retrying could lose it. The
      cost is that the nodes have to remember the IDs.
  - id: one-confirmed-one-not
    situation: >-
      A five-node Raft cluster confirms a payment once it's committed. The leader confirms payment A, receives payment
      B, and crashes for good. B's client gets no response, and a new leader is elected. Each payment has an ID, and the
      nodes remember which IDs they've applied.
    ask: What can each client count on, and what should B's client do?
    options:
      - text: A is safe. B's fate is unknown, so its client resends it under the same ID.
      - text: A is safe. B has failed, so its client retries with a new ID.
        reply: >-
          No response doesn't mean that it failed. B may have reached the new leader, and a new ID would pay it twice.
      - text: A and B are both unknown, so each client retries with the same ID.
        reply: A was on a majority, and a node that lacks it can't win an election. Every later leader has it.
      - text: A and B are both safe, so B's client just waits for the new leader.
        reply: B may have been only on the old leader. Then no one else has ever heard of it.
    lesson: >-
      Every later leader has each committed entry. An unconfirmed one may survive or vanish, so the client retries with
      an ID that lets the nodes recognize a duplicate.
    answer: >-
      A's client can count on its payment. A was committed, so a majority has it, and a node that lacks it can't win an
      election. B's client can't count on anything. B may have died with the old leader, or it may have reached the new
      one, and get committed. So its client resends it with the same ID, and the nodes apply it only once. Treating the
      silence as a failure, and using a new ID, could pay twice. The cost is that clients keep the ID across retries,
      and the nodes remember it.
