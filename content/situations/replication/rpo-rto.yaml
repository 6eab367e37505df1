points:
  - I start from how much data we may lose (the RPO), and how long we may be down (the RTO).
  - How recent my copy is decides how much I lose.
  - The time to restore and start things decides how long we're down.
say: The RPO tells me how fresh the copy has to be, and the RTO tells me how much has to be running already.

takes:
  - question: replication/a-minute-and-an-hour
  - id: hourly-backups-and-two-goals
    situation: >-
      If your region is lost, the business accepts losing five minutes of orders, and being down for eight hours. You
      copy a backup to a second region once an hour. In a drill, restoring it and starting the app there took three
      hours.
    ask: Which goal do you miss, what do you change, and why?
    options:
      - text: The RPO, so I ship the database's log there continuously.
      - text: The RTO, so I keep app servers running there all the time.
        reply: >-
          Three hours of downtime is within the eight that you're allowed. What you miss is the data: the copy can be an
          hour old.
      - text: The RPO, so I make the restore there faster with bigger disks.
        reply: A faster restore shortens the outage. It doesn't make the copy any more recent.
      - text: Neither, since an hour plus three hours is less than eight.
        reply: Those are two separate goals. You can lose an hour of orders, and only five minutes are allowed.
    lesson: >-
      The age of the copy decides how much you lose, and the time to restore decides how long you're down. Here, only
      the copy is too old.
