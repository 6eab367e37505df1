points:
  - With W + R > N, every read overlaps with the last acknowledged write.
  - One up-to-date replica is enough, because the reader takes the highest version.
  - Writes survive N − W replicas being down, and reads survive N − R.
  - A smaller quorum on one side needs a larger one on the other.
say: With W + R > N, every read overlaps with the last acknowledged write. With less, it can miss that write.

takes:
  - id: privacy-settings
    scenario: quorum?n=5
    names: { Writer: Ana, Reader: Visitor }
    situation: >-
      You keep privacy settings on five replicas, with no leader. Every page view reads them, and users rarely change
      them. In a big outage, changes can wait, but pages have to load.
    ask: How many replicas have to answer a write and a read?
    controls:
      Write quorum (W): { 1: w=1, 2: w=2, 3: w=3, 4: w=4, 5: w=5 }
      Read quorum (R): { 1: r=1, 2: r=2, 3: r=3, 4: r=4, 5: r=5 }
    require:
      - need: A read always sees the last saved change.
        always: read_sees_write
        headline: Ana saved "private", and a visitor still sees "public".
        reply: >-
          Ana saw "saved" with her change on {w} of the 5 replicas, and the next read asked {r} that didn't have it yet,
          so her profile is still public. {if(w + r = n, 'W + R equals N, and that still leaves room for a read to miss
          a write.', 'Nothing crashed: with W + R below N, a read and a write can use different replicas.')}
      - need: Writes work with any one replica down.
        cases: [down=1]
        always: works = 'both' or works = 'writes only'
        headline: With one replica down, no write succeeds.
        reply: >-
          One replica is rebooting, and Ana can't make her profile private. A write that waits for all five fails
          whenever any one of them does.
      - need: Reads work with any three replicas down.
        cases: [down=3]
        always: works = 'both' or works = 'reads only'
        headline: With three replicas down, no read succeeds.
        reply: >-
          Three replicas are down, your read waits for {r} answers, and only two can come, so no page loads. {if(w >= 3,
          'Majorities on both sides do overlap, but they survive at most two failures, and these reads have to survive
          three.', 'You made the rare writes cheap, and every page view pays for it.')}
    lesson: >-
      Reads that survive three failures can wait for only two replicas, so writes need four: 4 + 2 is more than 5, and
      every read meets the last saved write. The two quorums have to overlap, but they don't both have to be majorities.
    harder:
      scenario: quorum?n=6
      situation: >-
        You keep privacy settings on six replicas, with no leader. Every page view reads them. Users have to be able to
        change a setting with two replicas down, and pages have to load even with three down.
      ask: How many of the six replicas have to answer a write and a read?
      controls:
        Write quorum (W): { 1: w=1, 2: w=2, 3: w=3, 4: w=4, 5: w=5, 6: w=6 }
        Read quorum (R): { 1: r=1, 2: r=2, 3: r=3, 4: r=4, 5: r=5, 6: r=6 }
      require:
        - need: A read always sees the last saved change.
          always: read_sees_write
          headline: Ana saved "private", and a visitor still sees "public".
          reply: >-
            Ana's change was on {w} of the 6 replicas, and the next read asked {r} that didn't have it yet. {if(w + r =
            n, 'W + R equals N, and that still leaves room for a read to miss a write.', 'With W + R below N, a read and
            a write can use different replicas.')}
        - need: Writes work with any two replicas down.
          cases: [down=2]
          always: works = 'both' or works = 'writes only'
          headline: With two replicas down, no write succeeds.
          reply: >-
            Two replicas are down, your write waits for {w} answers, and only four can come. Writes only survive N − W
            failures.
        - need: Reads work with any three replicas down.
          cases: [down=3]
          always: works = 'both' or works = 'reads only'
          headline: With three replicas down, no read succeeds.
          reply: >-
            Three replicas are down, your read waits for {r} answers, and only three can come. {if(r = 4, 'A majority of
            six is four, which survives only two failures.', 'Each answer that a read waits for is one failure fewer
            that it survives.')}
      lesson: >-
        Writes that survive two failures can wait for at most four replicas, and reads that survive three can wait for
        at most three. You need all of those, because W + R has to be more than 6 for every read to meet the last saved
        write.

  - id: package-scans
    scenario: quorum?n=4
    names: { Writer: Courier, Reader: Support }
    situation: >-
      Couriers scan packages all day, and you keep each package's status on four replicas, with no leader. Only the
      courier who has a package writes its status, and scans can't wait. Support looks one up now and then, and can sit
      out a big outage.
    ask: How many replicas have to answer a scan and a lookup?
    controls:
      Write quorum (W): { 1: w=1, 2: w=2, 3: w=3, 4: w=4 }
      Read quorum (R): { 1: r=1, 2: r=2, 3: r=3, 4: r=4 }
    require:
      - need: A lookup always sees the last saved scan.
        always: read_sees_write
        headline: The scan is saved, and support sees the old status.
        reply: >-
          "Delivered" was on {w} of the 4 replicas, and support asked {r} that didn't have it yet, so they reported the
          package as lost. {if(w + r = n, 'W + R equals N, and that still leaves room for a read to miss a write.',
          'Nothing crashed: with W + R below N, a read and a write can use different replicas.')}
      - need: Scans work with any two replicas down.
        cases: [down=2]
        always: works = 'both' or works = 'writes only'
        headline: With two replicas down, no scan is saved.
        reply: >-
          Two replicas are down, your write waits for {w} answers, and only two can come, so every courier is stuck.
          {if(w = 3, 'A majority of four is three, which survives only one failure.', 'A write that waits for every
          replica fails whenever any one of them does.')}
      - need: Lookups work with any one replica down.
        cases: [down=1]
        always: works = 'both' or works = 'reads only'
        headline: With one replica down, no lookup succeeds.
        reply: >-
          One replica is rebooting, and support can't look up anything. A read that waits for all four fails whenever
          any one of them does.
    lesson: >-
      Scans that survive two failures can wait for only two replicas, so lookups need three: 2 + 3 is more than 4. A
      smaller quorum on one side takes a larger one on the other.
    harder:
      scenario: quorum
      situation: >-
        Couriers scan packages all day, and customers look up each package's status. You keep the statuses on four
        replicas, with no leader, and you can have a fifth if you need it. Only the courier who has a package writes its
        status. Both scans and lookups have to work with two replicas down.
      ask: How many replicas do you run, and how many have to answer a scan and a lookup?
      controls:
        Replicas (N): { 4: n=4, 5: n=5 }
        Write quorum (W): { 1: w=1, 2: w=2, 3: w=3, 4: w=4 }
        Read quorum (R): { 1: r=1, 2: r=2, 3: r=3, 4: r=4 }
      names: { Writer: Courier, Reader: Customer }
      require:
        - need: A lookup always sees the last saved scan.
          always: read_sees_write
          headline: The scan is saved, and the customer sees the old status.
          reply: >-
            The scan was on {w} of the {n} replicas, and the lookup asked {r} that didn't have it yet. W + R is {w + r},
            and it has to be more than {n}.
        - need: Scans work with any two replicas down.
          cases: [down=2]
          always: works = 'both' or works = 'writes only'
          headline: With two replicas down, no scan is saved.
          reply: >-
            Two replicas are down, your write waits for {w} answers, and only {n - 2} can come. {if(n = 4, 'With four
            replicas, overlapping quorums can spare two for writes or for reads, but not for both.', 'Writes only
            survive N − W failures.')}
        - need: Lookups work with any two replicas down.
          cases: [down=2]
          always: works = 'both' or works = 'reads only'
          headline: With two replicas down, no lookup succeeds.
          reply: >-
            Two replicas are down, your read waits for {r} answers, and only {n - 2} can come. {if(n = 4, 'With four
            replicas, overlapping quorums can spare two for writes or for reads, but not for both.', 'Reads only survive
            N − R failures.')}
      lesson: >-
        If both sides have to spare two replicas and still overlap, it takes five, with three for each. Surviving f
        failures on both sides takes 2f + 1 replicas.
