points:
  - Each transaction checks the rule and passes, but together they break it.
  - They write different rows, so nothing conflicts, even under snapshot isolation.
  - I have to make them conflict, such as through a row that both lock or update, or Serializable.
  - Then the second one waits or fails, and has to check the rule again.
say: The rule depends on rows I don't write, so it's not enough to protect the one I do.

takes:
  - id: last-admin
    scenario: write-skew?doctors=2
    slots: { actor: admin, item: admin, before: in charge, after: retired, success: steps down }
    situation: >-
      A team has two admins, each with a row in PostgreSQL, and both step down at the same moment. Each transaction
      counts the admins, and updates its own row if there are at least two. You can't change the schema, and the
      endpoint has no retry.
    ask: How do you keep one admin, and why?
    controls:
      Isolation level:
        Read Committed: level=read-committed
        Repeatable Read: level=snapshot
        Serializable: level=serializable
      Each transaction locks:
        Only the row that it updates: repair=none
        Every row that it counts, in ID order: repair=lock-rows
    require:
      - need: The team always has an admin.
        always: one_on_call
        headline: Both step down, and the team has no admin.
        reply: >-
          Each counted two admins, and then updated a different row, so
          {if(level = 'snapshot', 'snapshot isolation saw no conflict', 'their locks never met')}. The rule depends on a
          row that the transaction doesn't write.
      - need: No request fails with a database error.
        always: most_aborted = 0
        headline: One transaction is aborted.
        reply: >-
          One admin stays, but {if(level = 'snapshot', 'Repeatable Read', 'Serializable')} got there by aborting a
          transaction with error 40001. That only works if you retry it.
    lesson: >-
      Locking every row that the rule depends on makes the two transactions conflict. At Read Committed, the second one
      waits, counts one admin, and declines.
    harder:
      situation: >-
        You move to a database that has only snapshot isolation, and no locking reads. You can change the schema now,
        and failed transactions are retried.
      ask: What keeps one admin?
      scenario: write-skew?doctors=2&level=snapshot
      controls:
        Each transaction:
          Relies on its snapshot: repair=none
          Also updates the team's admin count: repair=counter-row
          Checks a version on its own row: repair=none
      require:
        - need: The team always has an admin.
          always: one_on_call
          headline: Both step down, and the team has no admin.
          reply: >-
            Each wrote its own row, which no one else had touched. Snapshots and row versions only catch two writes to
            the same row.
      lesson: >-
        Now both write the same row, and snapshot isolation does catch that. One is aborted, and its retry finds only
        one admin.

  - id: last-server
    scenario: write-skew?doctors=2
    slots: { actor: server, item: server, before: in rotation, after: drained, success: drains }
    situation: >-
      Two servers are in rotation, each with a row in PostgreSQL, and both start a deploy at the same moment. Each
      counts the servers in rotation, and drains itself if there are at least two. Your database proxy rejects locking
      reads, and the deploy script has no retry.
    ask: How do you keep one server in rotation, and why?
    controls:
      Isolation level:
        Read Committed: level=read-committed
        Repeatable Read: level=snapshot
        Serializable: level=serializable
      Its UPDATE checks:
        The version of its own row: repair=none
        A shared count, which it lowers: repair=counter-row
    require:
      - need: One server always stays in rotation.
        always: one_on_call
        headline: Both servers drain, and the site is down.
        reply: >-
          Both version checks passed, because each server wrote a different row.
          {if(level = 'snapshot', 'Snapshot isolation saw no conflict for the same reason.', 'Nothing protected the
          count that they had both relied on.')}
      - need: No deploy fails with a database error.
        always: most_aborted = 0
        headline: One transaction is aborted.
        reply: >-
          One server stays, but {if(level = 'snapshot', 'Repeatable Read', 'Serializable')} got there by aborting a
          transaction with error 40001. The script doesn't retry, so that deploy fails.
    lesson: >-
      The rule now lives in one row that both have to update. At Read Committed, the second UPDATE waits, checks the new
      count, and changes nothing.
    harder:
      scenario: write-skew?doctors=3&repair=none
      situation: >-
        A vendor's tool takes over deploys, for three servers. It counts the rows and updates its own, and you can't
        change its SQL or its tables. It retries on errors.
      ask: At which isolation level do you run it?
      controls:
        Isolation level:
          Read Committed: level=read-committed
          Serializable: level=serializable
          Snapshot (Repeatable Read): level=snapshot
      require:
        - need: One server always stays in rotation.
          always: one_on_call
          headline: All three servers drain.
          reply: >-
            Each saw three servers, and wrote a different row. {if(level = 'snapshot', 'Snapshot isolation',
            'Read Committed')} doesn't check whether what you read is still true when you commit.
      lesson: >-
        Serializable also tracks what each transaction has read, and aborts those that relied on a row that another one
        changed. The tool's retries then see the new count.
