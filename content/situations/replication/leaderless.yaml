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
    ask: How many answers does a client wait for?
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
    answer: >-
      I'd wait for any two answers, on both writes and reads. While one replica restarts, the other two can answer, so
      there's no outage and no failover. Any two groups of two share a replica, so every read hears from one that has
      the last saved write, and the version tells me which answer is newest. Waiting for all three would fail during
      every restart, and waiting for just one could miss a write. The cost is that each request is as slow as the
      second-fastest replica, and fails if two are down.
    harder:
      situation: >-
        You keep meter readings on three replicas, with no leader. A client sends each write and each read to all three,
        and a read returns the newest version among its answers. A new reading has to be accepted as long as any replica
        is up. Billing reads once a month, and can wait until all replicas are back. Disks survive a restart.
      ask: How many answers does a client wait for on a write, and on a read?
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
      answer: >-
        A write waits for the first answer, and a read waits for all three. That way, a reading is accepted as long as
        one replica is up. But then that replica may be the only one that has it, even after the others come back, so
        billing has to hear from all three to be sure of finding it. The usual two and two would refuse readings
        whenever two replicas are down. The cost is that billing waits out any outage, and that a reading may sit on a
        single disk until it's copied.

  - id: always-add-to-cart
    scenario: quorum?n=3
    situation: >-
      Each shopping cart lives on three replicas in a large cluster, with no leader. With a sloppy quorum, other nodes
      stand in for replicas that are down, and hand their writes over later. Reads only ask the three replicas. A
      briefly stale cart is fine, but an error loses a sale.
    ask: How do you set up writes and reads?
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
    answer: >-
      I'd use a sloppy quorum, have writes wait for at least two nodes, and have reads wait for one. With two replicas
      down, stand-ins take their place, so the item is saved on more than one node, and the remaining replica can show
      the cart. A strict quorum would either refuse that write, or confirm it with a single copy that one crash could
      lose. The cost is that reads and writes don't have to overlap, so a cart can be stale until the copies arrive.
      Here, that's better than an error.
    harder:
      situation: >-
        Each user's password lives on three replicas in a large cluster, with no leader. With a sloppy quorum, other
        nodes stand in for replicas that are down, and hand their writes over later. Reads only ask the three replicas.
        Once a change is saved, the old password must never be accepted, even if that means refusing a request.
      ask: How do you set up writes and reads for passwords?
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
      answer: >-
        I'd use a strict quorum, with both writes and reads waiting for two of the three replicas. Any two groups of two
        share a replica, so every read finds the last saved password, and one replica can be down. A sloppy quorum is
        tempting because it accepts more writes. But it can confirm a change on stand-ins that reads never ask, and then
        the old password works. The cost is that with two replicas down, the user can't log in or change her password.
        For passwords, I prefer that to a wrong answer.
