points:
  - A replica that missed a write stays stale until something repairs it.
  - "Hints and read repair are best effort: they miss long outages, and rows that no one reads."
  - So replicas compare their data in the background, and copy what's missing.
  - "That repair has a price: disk reads and traffic."
say: Hints and read repair are best effort. Anti-entropy is what makes replicas converge.

takes:
  - id: back-after-two-days
    situation: >-
      A leaderless store keeps three replicas of each row, with hinted handoff and read repair. Hints are kept for three
      hours. One replica is back after two days, and most rows that were written in that time are never read.
    ask: How does that replica get all the rows that it missed, and at what cost?
    options:
      - text: From a background comparison with its peers, which costs disk reads and traffic.
      - text: From the hints that its peers kept, which costs a short burst of writes.
        reply: Hints cover three hours, and it was gone for two days. Most of those writes have no hint.
      - text: From read repair, which costs a little extra latency on each read.
        reply: Read repair only fixes rows that someone reads. Most of these never are.
      - text: From replaying the leader's log, which costs some time to catch up.
        reply: This store has no leader, and no shared log to replay. Nothing sends those rows unless you repair them.
    lesson: >-
      Hints and read repair are best effort. Only anti-entropy compares all the data, so it finds the rows that no one
      reads.
    answer: >-
      I'd run anti-entropy, a background repair that compares the replica's data with its peers' and copies what's
      missing. It's the only repair that covers every row. Hints cover just three hours of a two-day outage, and read
      repair only fixes rows that someone reads, which most of these never are. The cost is disk reads and network
      traffic. Comparing hashes of ranges, in a Merkle tree, keeps the traffic down, and I'd throttle the repair so that
      it doesn't slow down users.
  - id: turning-off-the-weekly-repair
    situation: >-
      An archive runs on a leaderless store with three replicas, and writes wait for two. Most rows are never read, and
      outages sometimes outlast the hints. To save traffic, a teammate wants to turn off the weekly repair that compares
      the replicas.
    ask: What would happen to the data?
    options:
      - text: Some rows would stay on just two replicas indefinitely.
      - text: "Nothing: read repair would bring every row up to date."
        reply: Read repair only touches rows that are read. In an archive, that's very few of them.
      - text: "Nothing: hinted handoff would deliver every missed write."
        reply: Hints expire, and can get lost. After a long outage, some writes have no hint left.
      - text: "Nothing: eventually consistent replicas converge by themselves."
        reply: >-
          They converge because something copies what's missing. You've just turned off the only thing that covers every
          row.
    lesson: >-
      A replica that missed a write stays stale until something repairs it. The weekly traffic is the price of getting
      unread rows back to three copies.
    answer: >-
      Some rows would stay on just two replicas indefinitely, so I'd keep the repair. A write succeeds with two copies,
      and the third replica only catches up if something sends it the row. Hints don't do that after a long outage, and
      read repair doesn't for rows that no one reads. Nothing would look wrong until we lost disks, and found that we
      had fewer copies than we thought. The weekly traffic is the price of three copies, so I'd throttle it or run it at
      night.
