points:
  - A write goes to all of a key's replicas, and succeeds once enough of them have stored it.
  - A read asks several replicas, and takes the latest version.
  - A replica can be down without a failover, as long as enough others answer.
  - Replicas can miss writes, so a read is only sure to be fresh if it overlaps with the write.
say: I send a write to all three replicas and wait for two. A read waits for two and takes the latest version.

takes:
  - id: no-failover
    scenario: quorum?n=3
    situation: >-
      You keep user profiles on three replicas, with no leader. A client sends each write and each read to all three,
      and a read returns the newest version among its answers. Every week, you restart the replicas one at a time.
    ask: How many answers does a client wait for, and why?
    controls:
      A write waits for: { The first answer: w=1, Any two: w=2, All three: w=3 }
      A read waits for: { The first answer: r=1, Any two: r=2, All three: r=3 }
    require:
      - need: Reads and writes work while a replica restarts.
        cases: [down=1]
        always: works = 'both'
        headline: With one replica down, {if(works = 'neither', 'reads and writes', if(w = 3, 'writes', 'reads'))} fail.
        reply: >-
          One replica is restarting, and your {if(works = 'neither', 'reads and writes', if(w = 3, 'writes', 'reads'))}
          wait for it. You got rid of the leader, and made every replica a single point of failure.
      - need: A read always sees the last saved write.
        always: read_sees_write
        headline: The write is saved, and the read returns the old profile.
        reply: >-
          The write goes to all three, but it was saved once {if(w = 1, 'one', 'two')} had it, and the read only heard
          from {if(r = 1, 'one', 'two')} that didn't. Without a leader, no single replica is sure to be up to date.
    lesson: >-
      Any two of three can serve a request, so there's no failover to wait for. Two groups of two always share a
      replica, and the version tells the reader which answer is newest.
    harder:
      situation: >-
        The same replicas now take meter readings, which have to be accepted by any replica that's still up. Billing
        reads them once a month, and can wait until all replicas are back. Disks survive a restart.
      ask: How many answers do you wait for here?
      require:
        - need: Writes work with two replicas down.
          cases: [down=2]
          always: works = 'both' or works = 'writes only'
          headline: With two replicas down, no reading is saved.
          reply: >-
            One replica is up, and any replica can take a write. But yours waits for {w} answers, so the reading is
            refused.
        - need: Billing always sees the last saved reading.
          cases: [down=2]
          always: read_sees_write
          headline: Two replicas come back without the reading, and billing misses it.
          reply: >-
            Two replicas came back without the reading, and billing only heard from {if(r = 1, 'one of them', 'those
            two')}. Being back up doesn't mean that a replica has caught up.
      lesson: >-
        Each kind of data can choose its own numbers. If one replica is enough for a write, only a read of all three is
        sure to find it.

  - id: always-add-to-cart
    scenario: quorum?n=3
    situation: >-
      Each shopping cart lives on three replicas in a large cluster, with no leader. With a sloppy quorum, other nodes
      stand in for replicas that are down, and hand their writes over later. Reads only ask the three replicas. A
      briefly stale cart is fine, but an error loses a sale.
    ask: How do you set up writes and reads, and why?
    controls:
      Write quorum (W): { 1: w=1, 2: w=2, 3: w=3 }
      Read quorum (R): { 1: r=1, 2: r=2, 3: r=3 }
      Quorum: { Strict: sloppy=off, Sloppy: sloppy=on }
    require:
      - need: Adding to a cart works with two replicas down. A stale read is fine.
        cases: [down=2]
        always: works = 'both' or works = 'writes only'
        headline: With two replicas down, no item can be added.
        reply: >-
          Your write waits for {w} of the cart's own replicas, and only one is up. Having no leader doesn't keep you
          available if you can't reach a quorum.
      - need: Viewing a cart works with two replicas down.
        cases: [down=2]
        always: works = 'both'
        headline: >-
          {if(r = 2, 'The cart loads only after a replica comes back, and it can still be stale.', 'With two replicas
          down, the cart fails to load.')}
        reply: >-
          The item is saved, but your read waits for {r} replicas, so it fails for as long as only one is up. You show
          an error where a stale cart would have been fine.
      - need: A saved item survives the loss of any one node.
        cases: [holders-down=1]
        always: miss_now < 1
        headline: The only node that has the item goes down.
        reply: >-
          You said "saved" when only one node had the item. It died before the other copies arrived, so there's nothing
          to repair them from.
    lesson: >-
      Stand-ins let a write have several copies, even when its own replicas are down. In exchange, a read can miss it
      until they've handed it over.
    harder:
      situation: >-
        The same cluster now stores passwords. After a change, the old one must never work again, even if that means
        refusing a request.
      ask: What do you set for passwords?
      require:
        - need: A read never misses a saved change, whatever was down.
          cases: [down=0, down=1, down=2, down=3]
          always: read_sees_write
          headline: The change is saved, and a read returns the old password.
          reply: >-
            {if(down = 0, 'The read only heard from replicas that the change had yet to reach, so the old password
            works. W + R has to be more than three.', '')}{if(down = 0, '', 'The change was saved with the help of
            stand-ins, and the replicas came back without it. Reads never ask stand-ins, so the old password works.')}
        - need: Reads and writes work with one replica down.
          cases: [down=1]
          always: works = 'both'
          headline: With one replica down, {if(w < 3, 'reads', if(r < 3, 'writes', 'reads and writes'))} fail.
          reply: It's never stale, but you wait for all three replicas, so a single restart is an outage.
      lesson: >-
        Only the key's own replicas count toward an overlap. A strict quorum of two refuses a change that a sloppy one
        would accept and then miss.
