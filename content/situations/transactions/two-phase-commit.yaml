points:
  - After a yes vote, a participant can't decide alone, even after a timeout.
  - The decision is whatever the coordinator has logged, and every participant has to follow it.
  - Until they learn the decision, participants keep their locks, and others wait.
say: After a yes vote, a participant is in doubt until it learns the decision.

takes:
  - id: order-and-payment
    scenario: two-phase-commit?n=2
    situation: >-
      An order and its payment are in two databases, and commit with two-phase commit. The coordinator can crash at any
      point, and is then down for a long time. You can run three coordinators that share a log, but a failover takes
      longer than a database's timeout.
    ask: What does a database do if it voted yes and hears nothing, and how many coordinators do you run?
    controls:
      After its timeout, it:
        Aborts: on-timeout=abort
        Keeps its locks, and waits: on-timeout=wait
        Commits: on-timeout=commit
      Coordinators:
        One, which restarts from its log: replicated=off
        Three, with a replicated log: replicated=on
    require:
      - need: Both databases commit, or neither does.
        cases: [crash=p4, crash=p1, crash=p0, crash=p2, crash=p3, crash=p5]
        always: atomic
        headline: >-
          {if(outcome = 'commit', 'The order commits, and its payment rolls back.', 'The order commits without its
          payment.')}
        reply: >-
          {if(outcome = 'commit', 'The coordinator had told Orders to commit before it crashed. Payments timed out and
          aborted, so the order is free.', '')}{if(outcome = 'commit', '', 'The coordinator crashed before Payments had
          voted, so Payments aborted. Orders timed out and committed.')} After a yes, a timeout tells you nothing about
          the decision.
      - need: No rows stay locked until a crashed machine is back.
        cases: [crash=p3, crash=p0, crash=p1, crash=p2, crash=p4, crash=p5]
        always: nobody_waits
        headline: Both databases hold their locks until the coordinator is back.
        reply: >-
          Waiting is right, but the only copy of the decision is on a machine that's down. Until it's back, everything
          that needs those rows waits, too.
    lesson: >-
      After a yes, a database has to wait for the decision, so keep the decision available. With a replicated log, a
      standby finds it, or finds that there's none and aborts.
    harder:
      scenario: two-phase-commit?n=3&replicated=off
      situation: >-
        An order commits across three databases with two-phase commit. The coordinator comes from a vendor, and you
        can't replicate it. It logs its decision, and then tells the databases one at a time. It can crash at any point,
        and is then down for a long time. The databases can reach each other.
      ask: What does a database do if it voted yes, and times out waiting for the decision?
      controls:
        It:
          Waits for the coordinator: on-timeout=wait
          Asks the others, and aborts if none knows: on-timeout=abort&peers=on
          Asks the others, and waits if none knows: on-timeout=wait&peers=on
          Asks the others, and commits if none knows: on-timeout=commit&peers=on
      require:
        - need: Every database does what the coordinator decides.
          cases: [crash=p4, crash=p1, crash=p0, crash=p2, crash=p3, crash=p5]
          always: atomic
          headline: The log says "{outcome}", and the databases do the opposite.
          reply: >-
            All three had voted yes, and none had heard back, which looks the same whether or not a commit was logged.
            They guessed wrong, so the coordinator tells the customer that the order {if(outcome = 'commit', 'went
            through, although it rolled back', 'failed, although she paid for it')}.
        - need: Once one database knows the decision, none is stuck.
          cases: [crash=p4]
          always: nobody_waits
          headline: Orders has committed, and the other two stay locked.
          reply: Orders already knows the decision, and the others wait for a dead coordinator instead of asking it.
      lesson: >-
        A peer that knows the decision can safely pass it on. If all voted yes and none knows, they're blocked, and no
        rule for timeouts fixes that.

  - id: ledger-transfer
    scenario: two-phase-commit?n=2&replicated=off
    slots: { store-1: Checking, store-2: Savings }
    situation: >-
      A transfer debits Checking and credits Savings, in two databases that can reach each other. One coordinator logs
      its decision, tells them one at a time, and reports it to the customer, after a restart if necessary. It can crash
      at any point. Almost all transfers commit, and your team wants to stop locks from piling up during a crash.
    ask: What may a database do once it has voted yes?
    controls:
      If the coordinator is silent, it:
        Doesn't contact the other database: peers=off
        Asks the other database: peers=on
      If it still doesn't know, it:
        Commits, since that's likely: on-timeout=commit
        Keeps its locks, and waits: on-timeout=wait
        Aborts, to be safe: on-timeout=abort
    require:
      - need: Both databases do what the customer is told.
        cases: [crash=p4, crash=p1, crash=p0, crash=p2, crash=p3, crash=p5]
        always: atomic
        headline: The decision is to {outcome}, but a database {if(outcome = 'commit', 'aborts', 'commits')} on its own.
        reply: >-
          {if(outcome = 'commit', 'The coordinator had logged a commit before it crashed, so aborting was just a
          guess.', '')}{if(outcome = 'commit', '', 'The coordinator crashed before logging anything, so it aborts when
          it restarts, however likely a commit was.')} {if(peers = 'on', 'Asking was no help, because neither database
          knew.', 'Now one side of the transfer happened without the other.')}
      - need: If one database has finished, the other isn't stuck.
        cases: [crash=p4, crash=p1]
        always: nobody_waits
        headline: Checking has committed, and Savings stays locked.
        reply: >-
          That's safe, but Savings holds its locks for the whole outage, although Checking could tell it the decision.
    lesson: >-
      A yes gives up the right to decide. A database may learn the decision from anyone who knows it, but if no one
      does, it has to keep its locks.
    harder:
      scenario: two-phase-commit?n=2
      situation: >-
        A transfer debits Checking and credits Savings, in two databases, with two-phase commit. One coordinator logs
        its decision, and then tells the databases and the customer. It can crash at any point. Last week, it crashed
        right after logging a commit, and both accounts were locked for an hour. You have the budget for more machines.
      ask: What do you change, so that a crash doesn't leave the accounts locked?
      controls:
        The fix:
          Have each database ask the other: peers=on
          Replicate the coordinator's log, with failover: replicated=on
          Commit after a minute in doubt: on-timeout=commit
          Abort after a minute in doubt: on-timeout=abort
      require:
        - need: Both databases do what the customer is told.
          cases: [crash=p4, crash=p1, crash=p0, crash=p2, crash=p3, crash=p5]
          always: atomic
          headline: >-
            The decision is to {outcome}, but a database {if(outcome = 'commit', 'aborts', 'commits')} on its own.
          reply: >-
            The coordinator crashed at another point this time, and the guess was wrong. A longer timeout doesn't make
            it any better informed.
        - need: No rows stay locked until a crashed machine is back.
          cases: [crash=p3, crash=p0, crash=p1, crash=p2, crash=p4, crash=p5]
          always: nobody_waits
          headline: Both databases hold their locks until the coordinator is back.
          reply: Both voted yes, and neither has heard the decision. They can ask each other all day.
      lesson: >-
        Two-phase commit blocks when the decision is out of reach. If it counts only once a majority has logged it,
        another coordinator can finish the job.
