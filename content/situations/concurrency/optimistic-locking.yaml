points:
  - A write succeeds only if the version is still the one that I read.
  - The loser has to read again and redo its change, not just resend it.
  - Each round has one winner, so more writers on a row mean more retries.
  - On a hot row, most retries are wasted work, so I cap them.
say: Conflicts are rare here, so I check a version when I write. The loser reads again and redoes the change.

takes:
  - id: services-update-an-order
    scenario: version-check?arrival=lockstep&think=100
    situation: >-
      Up to five services update one order at the same moment, each with a version check. Now and then, an import hits
      one order with 20 writers, and may get errors. An attempt takes 100 ms. Plan for the worst case, in which the
      losers all retry right away, in step.
    ask: What does a service do after a conflict, and how many times?
    controls:
      After a conflict: { Send the save again: resend=blind, Read again and redo it: resend=re-read }
      Retries: { 0: retries=0, 3: retries=3, 4: retries=4, 5: retries=5, 10: retries=10, Unlimited: retries=unlimited }
    require:
      - need: With up to five services, every change is saved.
        cases: [writers=3, writers=5]
        always: all_stored
        headline: |-
          Only {successes} of {writers} changes {if(successes = 1, 'is', 'are')} saved.
          {if(writers = 3, 'Three services collide here.', 'The picture shows only the first four, which succeed.')}
        reply: >-
          {if(resend = 'blind', 'One service won, and the others still have the version that it replaced. Without a
          fresh read, no number of retries can succeed.', '')}{if(resend != 'blind' and successes = 1, 'They all read
          the same version, one won, and the others gave up. A version check detects a conflict, but only a retry
          saves the change.', '')}{if(successes > 1, 'Each round has just one winner. After the first attempt and three
          retries, four services have saved, and the fifth gives up.', '')}
      - need: During an import, no request runs over 700 ms.
        cases: [writers=20]
        always: time <= 700
        headline: |-
          With 20 writers, the last attempt ends after {time} ms.
          The picture shows only the first four.
        reply: >-
          That's fine for five, but with 20 writers, each round still has just one winner. The others keep redoing their
          work, for up to {time} ms.
    lesson: >-
      The loser has to read the new version and redo its change. Each round has one winner, so five writers can need
      four retries, and the limit keeps a hot row from tying up requests.
    harder:
      situation: >-
        Up to eight services update one order at the same moment, each with a version check. An occasional import hits
        one order with 20 writers, and may get errors. An attempt takes 100 ms, and a whole request may take one second.
        Plan for the worst case, in which the losers all retry right away, in step.
      ask: What does a service do after a conflict, and how many times?
      controls:
        After a conflict: { Send the save again: resend=blind, Read again and redo it: resend=re-read }
        Retries:
          { 4: retries=4, 5: retries=5, 7: retries=7, 8: retries=8, 10: retries=10, Unlimited: retries=unlimited }
      require:
        - need: With up to eight services, every change is saved.
          cases: [writers=3, writers=8]
          always: all_stored
          headline: |-
            Only {successes} of {writers} changes {if(successes = 1, 'is', 'are')} saved.
            {if(writers = 3, 'Three services collide here.', 'The picture shows only the first four, which succeed.')}
          reply: >-
            {if(resend = 'blind', 'One service won, and the others keep sending the version that it replaced.', 'Each
            round has just one winner, and your retries run out before everyone has had a turn.')} That leaves {failed}
            of the {writers} changes unsaved.
        - need: During an import, no request runs over 1,000 ms.
          cases: [writers=20]
          always: time <= 1000
          headline: |-
            With 20 writers, the last attempt ends after {time} ms.
            The picture shows only the first four.
          reply: During the import, the unluckiest writers make {rounds} attempts, counting the first. That's {time} ms.
      lesson: >-
        Eight writers can need seven retries, and 36 attempts for eight changes. Jitter makes that rarer, but a row this
        busy is close to needing a lock instead.

  - id: flash-sale-stock
    scenario: version-check?arrival=lockstep&think=100
    slots: { actor: job, store: database }
    situation: >-
      Up to three jobs update one product's row at the same moment, each with a version check. In a flash sale, 50 do,
      and it's fine if most of them get an error. Plan for the worst case, in which the losers all retry right away, in
      step.
    ask: How does a job retry?
    controls:
      After a conflict: { Send the save again: resend=blind, Read again and redo it: resend=re-read }
      Retries: { 0: retries=0, 1: retries=1, 2: retries=2, 3: retries=3, 5: retries=5, Unlimited: retries=unlimited }
    require:
      - need: All three jobs' changes are saved.
        cases: [writers=3]
        always: all_stored
        headline: Only {successes} of the 3 changes {if(successes = 1, 'is', 'are')} saved.
        reply: >-
          {if(resend = 'blind', 'One job won, and the other two still have the version that it replaced. Without a fresh
          read, no number of retries can succeed.', '')}{if(resend != 'blind' and successes = 1, 'They all read the same
          version, one won, and the other two gave up. A version check detects a conflict, but only a retry saves the
          change.', '')}{if(successes > 1, 'Two jobs lost, read again, and collided with each other. A retry can
          conflict too, and the third job has none left.', '')}
      - need: The 50 jobs of a sale make at most 220 attempts.
        cases: [writers=50]
        always: attempts <= 220
        headline: |-
          50 jobs make {attempts} attempts to save {successes} changes.
          The picture shows only the first four jobs.
        reply: >-
          No one waits for a lock, but that doesn't make it scale. Each round has one winner, and everyone else tries
          again, so the sale costs {attempts} attempts.
    lesson: >-
      Three writers can need two retries, each on a fresh read. On a hot row, every further retry costs another attempt
      from almost everyone, and saves only one more change.
    harder:
      scenario: lost-update?clients=3&isolation=read-committed
      slots: { actor: job, item: sale, total: sales count, store: database }
      situation: >-
        A product's sales count is in a database row of its own. For every sale, a job adds one to it, in a transaction
        at Read Committed. Sales keep arriving together, three at a time. Your team protects its other rows with version
        checks.
      ask: How does a job update the count?
      controls:
        Each job:
          Writes with a version check: style=compare-and-set
          Adds one in a single UPDATE: style=atomic-increment
          Reads, then writes: style=read-then-write
      require:
        - need: Every sale is counted.
          always: value_is_acknowledged
          headline: Three sales can count as {lowest}.
          reply: >-
            The jobs read the same count, and write over each other. With nothing to check their writes, the conflicts
            go unnoticed.
        - need: No job has to start over.
          always: refused = 0
          headline: Jobs that read the same count have to start over.
          reply: >-
            The count stays right, but a version check bets that conflicts are rare. On this row, they're constant, so
            most of the work is thrown away.
      lesson: >-
        Adding one doesn't depend on what you read, so the database can do it in one statement. Save the version check
        for changes that do.
