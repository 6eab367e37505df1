points:
  - A queue gives each message to one free worker, which acknowledges it separately.
  - A log keeps its messages, and each consumer group reads them in order, from its own position.
  - I use a queue for independent jobs, and a log for events that several services read or replay.
say: Facts go to a log, jobs to a queue.

takes:
  - question: messaging/short-job-behind-a-long-one
  - id: orders-for-three-teams
    situation: >-
      Billing, search, and analytics each need every order event, in order for each customer. Search sometimes has to
      reprocess the last week, without affecting the others.
    ask: Do you use a queue or a log, and how do the teams read it?
    options:
      - text: A log keyed by customer, with a consumer group for each team.
      - text: A log keyed by customer, with one consumer group for all teams.
        reply: A group divides the partitions among its members. Each team would see only some of the orders.
      - text: One work queue, with workers from all three teams reading it.
        reply: A queue gives each message to one worker. Each team gets a share, and misses the rest.
      - text: A work queue for each team, with every event copied into each.
        reply: Each team gets every event, but acknowledged messages are gone. Search has nothing to reprocess.
    lesson: >-
      A log keeps its events, in order within each partition. Each group has its own position, so search can rewind
      while the others carry on.
