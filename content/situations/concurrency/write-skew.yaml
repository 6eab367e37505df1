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
    ask: How do you keep one admin?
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
    answer: >-
      I'd lock every admin row that I count, in ID order, at Read Committed. The rule depends on both rows, so locking
      only my own lets both transactions count two admins and commit. That's write skew. With all the rows locked, the
      second transaction waits, then counts one admin, and declines. Serializable would keep an admin too, but by
      aborting a transaction, and this endpoint has no retry. The cost is that changes to one team's admins take turns,
      and all of them have to take these locks.
    harder:
      situation: >-
        A team has two admins, each with a row, and both step down at the same moment. Each transaction counts the
        admins, and updates its own row if there are at least two. Your database has only snapshot isolation, and no
        locking reads. You can change the schema, and failed transactions are retried.
      ask: How do you make sure that the team keeps one admin?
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
        With a shared count, both transactions write the same row, and snapshot isolation catches that. One is aborted,
        and its retry finds only one admin.
      answer: >-
        I'd keep an admin count on the team's row, and have each transaction lower it as the admin steps down. Snapshot
        isolation only catches two writes to the same row, so I give them a row that both have to write. One commits,
        and the other is aborted. Its retry finds one admin, and declines. A version on each admin's own row doesn't
        help, because no one else touches that row. The cost is some retries, and a count that every change to the
        admins has to keep right.

  - id: last-server
    scenario: write-skew?doctors=2
    slots: { actor: server, item: server, before: in rotation, after: drained, success: drains }
    situation: >-
      Two servers are in rotation, each with a row in PostgreSQL, and both start a deploy at the same moment. Each
      counts the servers in rotation, and drains itself if there are at least two. Your database proxy rejects locking
      reads, and the deploy script has no retry.
    ask: How do you keep one server in rotation?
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
    answer: >-
      I'd keep a shared count of the servers in rotation, and lower it only if it's at least two, at Read Committed. Now
      both deploys have to update the same row. The second one waits, checks the new count, and changes nothing, so its
      server stays. A version on each server's own row would pass for both, because they write different rows. A
      stricter level would abort a deploy, and the script doesn't retry. The cost is that deploys take turns on that
      row, and I have to keep the count right.
    harder:
      scenario: write-skew?doctors=3&repair=none
      situation: >-
        Three servers are in rotation, each with a row in PostgreSQL, and all start a deploy at the same moment. Each
        runs a vendor's tool. In one transaction, it counts the servers in rotation, and marks its own row as drained if
        there are at least two. You can't change the tool's SQL or its tables. It retries on errors.
      ask: At which isolation level do you run the tool?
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
      answer: >-
        I'd run it at Serializable. Each transaction reads all three rows and writes only its own, so at snapshot
        isolation or Read Committed, nothing conflicts, and all three servers can drain. That's write skew. Serializable
        also tracks what each transaction has read, and aborts one when the result wouldn't match any one-at-a-time
        order. The tool retries, sees the new count, and leaves the last server in rotation. It needs no change to the
        SQL, and the cost is some aborts and retries.
