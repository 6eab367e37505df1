points:
  - Without overlapping quorums, a read can be stale, and I can put odds on that.
  - A read misses a write only if every replica that it asks lacks it.
  - The odds are worst right after the write, and drop as it reaches more replicas.
say: A read misses a write only if every replica it asks lacks it, so I can calculate the odds.

takes:
  - question: replication/formula-against-measurement
  - id: odds-right-after-a-write
    situation: >-
      A profile is stored on three replicas. A write is confirmed once two have it, and reaches the third a little
      later. Each read asks one replica at random. A write has just been confirmed, and the third replica doesn't have
      it yet.
    ask: What are the odds of a stale read, now and later, and why?
    options:
      - text: One in three at first, and lower as time passes.
      - text: Two in three now, and zero once the write spreads.
        reply: >-
          That's the figure when only one replica has the write. Here, two have it, so a read misses it only on the
          third.
      - text: One in three now, and the same from then on.
        reply: That's only the worst moment. The write keeps spreading after it's confirmed.
      - text: Zero now and from then on, since a majority has the write.
        reply: Two copies don't help a read that asks the third replica. W + R is 3, which isn't more than N.
    lesson: >-
      A read is stale only if it asks the one replica that lacks the write. Once the write gets there, no read misses
      it.
