points:
  - Without overlapping quorums, a read can be stale, and I can put odds on that.
  - A read misses a write only if every replica that it asks lacks it.
  - The odds are worst right after the write, and drop as it reaches more replicas.
say: A read misses a write only if every replica it asks lacks it, so I can calculate the odds.

takes:
  - question: replication/formula-against-measurement
    answer: >-
      The two numbers describe different moments. The formula assumes that the update is on just one of the three
      replicas, so a random read misses it two times in three. That's only true right after the write. In production,
      the update reaches the other replicas within milliseconds, and almost every read comes later than that. Nothing
      has to be down for a read to be stale. So small quorums are fast and usually fresh, but they guarantee nothing. If
      replication slows down, the odds get worse, so I'd keep measuring them.
  - id: odds-right-after-a-write
    situation: >-
      A profile is stored on three replicas. A write is confirmed once two have it, and reaches the third a little
      later. Each read asks one replica at random. A write has just been confirmed, and the third replica doesn't have
      it yet.
    ask: What are the odds of a stale read, now and later?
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
    answer: >-
      Right now, the odds are one in three. Two replicas have the write, so a read is stale only if it picks the third.
      As time passes, that replica is more and more likely to have the write, and the odds fall toward zero. Having a
      majority doesn't make them zero right away, because the read asks just one replica, and two plus one isn't more
      than three. I accept that short window in return for fast reads. If I couldn't, I'd have each read ask two
      replicas.
