points:
  - Every write goes through the leader, and is committed once a majority has stored it.
  - "A client can miss a committed write: its server may lag, or its connection may drop."
  - "When it matters, I catch up before I act: I sync before a read, or look before I retry."
say: Writes go through the leader. Reads are local, and can lag.

takes:
  - question: consensus/told-and-not-seen
  - id: create-without-a-response
    situation: >-
      Your client creates a sequential znode in ZooKeeper for a job, and puts the job's unique ID in its name. The
      connection drops before the response arrives. The client reconnects to another server, with the same session. The
      job must end up with exactly one znode.
    ask: What should the client do next, and why?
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
