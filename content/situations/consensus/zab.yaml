points:
  - Every write goes through the leader, and is committed once a majority has stored it.
  - "A client can miss a committed write: its server may lag, or its connection may drop."
  - "When it matters, I catch up before I act: I sync before a read, or look before I retry."
say: Writes go through the leader. Reads are local, and can lag.

takes:
  - question: consensus/told-and-not-seen
    answer: >-
      My service's ZooKeeper server answered from its own copy, which was behind. The write is safe, because ZooKeeper
      only confirms it once a majority has stored it. But my server may not be in that majority, or may not have applied
      the write yet. And ZooKeeper doesn't know that the script told my service about it. Local reads are fast, and this
      is their price. So I'd call sync before this read, which makes my server catch up with the leader. That costs a
      round trip, and can still miss a write during a change of leader.
  - id: create-without-a-response
    situation: >-
      Your client creates a sequential znode in ZooKeeper for a job, and puts the job's unique ID in its name. The
      connection drops before the response arrives. The client reconnects to another server, with the same session. The
      job must end up with exactly one znode.
    ask: What should the client do next?
    options:
      - text: Sync, look for the job's ID, and create the znode only if it's missing.
      - text: Create the znode again, since a write without a response has failed.
        reply: >-
          A majority may have stored it before the connection dropped. A second sequential create makes a second znode.
      - text: Carry on, since a write that has been sent is sure to be committed.
        reply: The request may never have reached the leader. Then the job has no znode.
      - text: Create the znode again, since ZooKeeper rejects a name that exists.
        reply: Each sequential create gets a new number in its name. The two don't collide.
    lesson: >-
      A write commits once the leader has it on a majority, whether or not the client hears of it. So the client catches
      up, and looks before it retries.
    answer: >-
      The client should call sync, look for a znode with the job's ID, and create one only if it's missing. A lost
      response tells me nothing: a majority may have stored the write, or it may never have reached the leader. A blind
      retry can leave two znodes, because each sequential create gets a new number, so the names don't collide. Carrying
      on can leave none. I sync first because the new server may be behind, and not show the first znode yet. It costs a
      couple of extra round trips, but only after a dropped connection.
