points:
  - Messages that are delivered in order can still be processed out of order, by parallel workers or retries.
  - I give related messages the same key, so that they land in one partition.
  - Each key's messages are processed one at a time, and different keys run in parallel.
say: In order per key, and in parallel across keys.

takes:
  - id: one-queue-three-workers
    situation: >-
      Edits to thousands of documents go into one queue, which hands out the oldest one first. Three workers each take
      an edit, save it, and take the next, and one worker alone couldn't keep up. No worker crashes or times out, but a
      document's edits are sometimes saved in the wrong order.
    ask: How does that happen, and what do you change?
    options:
      - text: Workers overtake each other. I'd assign each document to a single worker.
      - text: Workers overtake each other. I'd have them lock the document to save an edit.
        reply: A lock makes them take turns, but doesn't say who goes first. The later edit can get the lock first.
      - text: The queue reorders the edits. I'd switch to one with stricter delivery order.
        reply: The queue already hands them out in order. Two workers can still finish in either order.
      - text: The workers fall behind. I'd add more, so that no edit has to wait in the queue.
        reply: More workers mean more edits in progress at once, and more chances to overtake.
    lesson: >-
      Delivery in order isn't processing in order. With the document as the key, its edits are saved one at a time, and
      different documents still run in parallel.
  - id: package-updates-in-order
    situation: >-
      One producer sends status updates for millions of packages through a partitioned log. Each package's updates have
      to be applied in order, and none may be skipped. One worker can't keep up with all of them.
    ask: How do you partition and process them?
    options:
      - text: Key by package, and finish each of its updates before starting the next.
      - text: Key by package, and hand each update to any free thread in a pool.
        reply: They arrive in order, but two threads can finish in either order.
      - text: Key by package, and move a failed update to a retry queue while the rest go on.
        reply: The package's later updates overtake the one that's waiting for its retry.
      - text: Key by update, and apply each partition's updates one at a time.
        reply: One package's updates land in different partitions, and nothing orders those.
    lesson: >-
      One key means one partition, which keeps a package's updates in order as long as you apply them one at a time.
      Different packages still run in parallel.
