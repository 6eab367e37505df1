points:
  - Waiting for another region costs each write a round trip, even with no partition.
  - Skipping that wait is faster, but I confirm writes that the other region hasn't seen.
  - I decide separately what to give up on a normal day, and what to give up during a failure.
say: Even on a healthy network, each write that waits for another region costs a full round trip.

takes:
  - question: failures/never-wait-for-the-other-region
    answer: >-
      Orders get faster, because they no longer wait for the other region. But that wait is what keeps both regions from
      selling the last item. Without it, we can oversell on any day, whenever two orders arrive before the regions have
      heard from each other. The teammate is mixing up two decisions. Accepting that risk during a rare link failure
      doesn't mean that we can afford it all year. On a normal day, we trade consistency for latency, so I'd compare the
      faster checkout with the cost of more canceled orders.
  - id: a-link-that-never-fails
    situation: >-
      Your database runs in two regions, with an 80 ms round trip between them. The link hasn't failed in years.
      "Without partitions, there's no trade-off," says a teammate, who wants 5 ms writes that are in both regions when
      they're confirmed.
    ask: What can you offer on a normal day and during a failure?
    options:
      - text: Fast writes or both regions on a normal day, and a separate choice for failures.
      - text: Fast writes and both regions on a normal day, and only one during a failure.
        reply: A healthy link still takes 80 ms. A write that's confirmed after 5 ms hasn't reached the other region.
      - text: Fast writes and both regions at all times, given a second, redundant link.
        reply: A second link makes partitions rarer. It doesn't shorten the round trip.
      - text: Both regions on a normal day, which forces us to refuse writes during a failure.
        reply: >-
          Those are separate decisions. You can wait on a normal day, and still choose to carry on alone when the link
          is down.
    lesson: >-
      Even on a healthy network, you either wait a round trip or confirm writes that the other region hasn't seen. What
      you give up during a partition is a second decision.
    answer: >-
      On a normal day, I can offer either fast writes or writes that are in both regions. Even a healthy link needs 80
      ms for the round trip, so a write that's confirmed after 5 ms is only in one region. A second link makes
      partitions rarer, but doesn't shorten the trip. So we either pay 80 ms per write, or risk losing the latest writes
      with a region. What we do when the link fails is a separate choice: we can refuse writes, or carry on alone.
