points:
  - I start from how much data we may lose (the RPO), and how long we may be down (the RTO).
  - How recent my copy is decides how much I lose.
  - The time to restore and start things decides how long we're down.
say: The RPO tells me how fresh the copy has to be, and the RTO tells me how much has to be running already.

takes:
  - question: replication/a-minute-and-an-hour
    answer: >-
      I'd keep a live replica of the database there, with the app servers off, which is called a pilot light. The
      replica is only seconds behind, so it meets the one-minute limit on lost orders. Starting the app servers takes
      ten minutes, well within the hour. Frequent backups would lose little data, but the restore takes ten hours.
      Running app servers all year would buy speed that no one asked for. I pay for a second database, and I depend on
      getting servers during a disaster, so I'd rehearse that.
  - id: hourly-backups-and-two-goals
    situation: >-
      If your region is lost, the business accepts losing five minutes of orders, and being down for eight hours. You
      copy a backup to a second region once an hour. In a drill, restoring it and starting the app there took three
      hours.
    ask: Which goal do you miss, and what do you change?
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
    answer: >-
      I miss the recovery point objective, or RPO, which is how much data we may lose. An hourly backup can lose an hour
      of orders, and only five minutes are allowed. The recovery time objective is fine, since three hours of downtime
      is less than eight. So I'd ship the database's log to the second region continuously, and replay it on top of the
      backup. A faster restore or running app servers would shorten the outage, but wouldn't make the copy any newer. It
      costs some traffic and storage, and I'd alert when the shipping falls behind.
