points:
  - The value can change between my read and my write, and I'd overwrite that change.
  - I have to close that gap, or detect a change in the same step as the write.
  - A lock makes others wait for as long as I work. A version check makes the loser start over.
say: The value leaves the database here and comes back there. In between, I need a lock or a version check.

takes:
  - question: concurrency/slow-call-in-the-middle
    answer: >-
      I'd read the points with a version, call the partner, and write only if the version is unchanged, incrementing it
      as I do. The check and the write are one statement, so a stale balance can't get in, and I hold no lock during the
      call. A plain transaction at Read Committed would let two requests read the same points and overwrite each other.
      FOR UPDATE would lock the row for up to 10 seconds. The cost is that the loser has to read again and repeat the
      call, which is rare for one customer.
  - question: concurrency/runbook-edited-in-two-browsers
    answer: >-
      I'd save with one UPDATE that requires the version that the editor loaded, and increments it. If two people loaded
      version 7, the first save wins, and the second changes zero rows, so I know that there's a conflict. Checking with
      a separate SELECT leaves a gap in which both can pass. Locking the row on save doesn't help either, because the
      read was up to an hour ago. No one is blocked while editing. The cost is that the second person has to merge their
      changes with the new text.
