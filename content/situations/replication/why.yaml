points:
  - Replicas let the data and the service survive a dead machine.
  - They scale reads, but not writes, because each replica applies every write.
  - "Keeping them in sync has a price: writes wait, or some reads are stale."
  - A replica repeats my mistakes, so I still need backups.
say: A replica helps with a dead disk or too many reads, but it repeats every write, including the mistakes.

takes:
  - id: three-worries-two-replicas
    situation: >-
      Your store runs on one database server. The team has three worries: a dead disk, writes that are nearing the
      server's limit, and a script that deletes the wrong rows. A teammate proposes two asynchronous replicas of the
      same size, which apply each change within a second.
    ask: Which of these worries do the replicas address, and at what price?
    options:
      - text: Only the dead disk, and they can lack the latest writes.
      - text: The dead disk and the write limit, and reads can be stale.
        reply: Each replica has to apply every write. Three servers don't take three times as many.
      - text: The dead disk and the bad script, and reads can be stale.
        reply: The delete is a write like any other. A second later, the rows are gone from the replicas, too.
      - text: Only the dead disk, and they're always up to date.
        reply: >-
          The leader doesn't wait for asynchronous replicas. They can be behind when you read from one, or promote it.
    lesson: >-
      A replica is another copy of every write, including the mistakes. It helps with a dead machine and with reads, but
      you still need backups, and shards for more writes.
    answer: >-
      The replicas only address the dead disk, because I can promote one of them and carry on. They don't raise the
      write limit, since each replica has to apply every write. And they don't protect us from the script, because its
      delete reaches them within a second. For those worries, I need a bigger server or shards, and backups. The price
      is two more servers, and copies that run slightly behind. A read from a replica can be stale, and a failover can
      lose the last second of confirmed writes.
  - id: replicas-instead-of-backups
    situation: >-
      Your database has a leader and two asynchronous replicas, which apply each change within a second. Reads and
      writes are both about to double. A proposal adds three more replicas to handle both, and drops the nightly
      backups, since there will be six copies.
    ask: What will the new replicas do for you, what won't they, and what's the catch?
    options:
      - text: Only read capacity grows, and those reads can be stale. We still need backups.
      - text: They'll take more reads and writes, but reads can be stale. We still need backups.
        reply: >-
          Every write still goes through the leader, and each replica applies all of them. More copies don't divide that
          work.
      - text: They'll take more reads, which can be stale, but not more writes. They replace backups.
        reply: Six copies survive a dead disk. A bad DELETE reaches all six within a second.
      - text: They'll take more reads, always current, but not more writes. Backups stay.
        reply: The leader doesn't wait for asynchronous replicas. A read from one can miss the last second of writes.
    lesson: >-
      Replicas survive dead machines and share the reads, which can be stale. Each applies every write, so they add no
      write capacity and undo no mistakes.
    answer: >-
      The new replicas only add read capacity, because reads can be spread over more machines. Writes all go through the
      leader, and every replica applies every one of them, so more writes take a bigger leader or shards. I'd also keep
      the backups. Six copies survive dead disks, but an accidental delete reaches all six within a second, and only an
      older copy can undo it. The catch is that the leader doesn't wait for the replicas, so their reads can be stale.
      Reads that have to be fresh still go to the leader.
