points:
  - Waiting for another region costs each write a round trip, even with no partition.
  - Skipping that wait is faster, but I confirm writes that the other region hasn't seen.
  - I decide separately what to give up on a normal day, and what to give up during a failure.
say: Even on a healthy network, each write that waits for another region costs a full round trip.

takes:
  - question: failures/never-wait-for-the-other-region
  - id: a-link-that-never-fails
    situation: >-
      Your database runs in two regions, with an 80 ms round trip between them. The link hasn't failed in years.
      "Without partitions, there's no trade-off," says a teammate, who wants 5 ms writes that are in both regions when
      they're confirmed.
    ask: What can you offer on a normal day and during a failure, and why?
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
