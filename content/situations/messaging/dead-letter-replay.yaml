points:
  - After a few attempts, a failing message goes to a dead-letter queue, so that it doesn't block the rest.
  - I alert on that queue, fix the cause, and replay.
  - A replayed message arrives late and out of order, so the consumer has to handle outdated ones and duplicates.
say: A few attempts with backoff, then the DLQ, and an alert for the team that owns it.

takes:
  - id: one-update-that-always-fails
    situation: >-
      A consumer applies price updates in order, and each has the full price and a version. A bug makes one update fail
      every time, and thousands wait behind it. The fix will take a day. Other updates can't wait that long, and every
      product has to end up with its latest price.
    ask: What do you do with that update, now and after the fix?
    options:
      - text: Dead-letter it and alert. Replay it later, unless a newer version was applied.
      - text: Dead-letter it and alert. Replay it later, and apply it like any new update.
        reply: A day later, that product may have a newer price. Your replay would overwrite it with the old one.
      - text: Keep retrying it with backoff. It will go through once the fix is deployed.
        reply: It fails every time, so everything behind it waits for a day.
      - text: Log the error and drop it. The product's next update will correct the price.
        reply: There may be no next update. Then that product keeps the wrong price for good.
    lesson: >-
      The dead-letter queue unblocks the rest without losing the update. It comes back late and out of order, so the
      consumer checks its version.
  - id: replaying-a-weekend-of-failures
    situation: >-
      Over the weekend, a bug sent 2,000 address updates to the dead-letter queue, and no one noticed. Each has the full
      address and a version. Some of those customers have changed their address again since, successfully. The bug is
      still there.
    ask: How do you recover, and what do you add for next time?
    options:
      - text: Fix the bug, replay with a version check, and alert on that queue.
      - text: Fix the bug, replay in the original order, and alert on that queue.
        reply: >-
          They're in order among themselves, but older than the updates that succeeded. You'd restore old addresses.
      - text: Replay now with a version check, fix the bug, and alert on that queue.
        reply: The bug is still there, so they fail again, and land in the same queue.
      - text: Fix the bug, replay with a version check, and retry forever from now on.
        reply: >-
          Then the next bad message blocks the ones behind it, or burns retries indefinitely. What you lacked was an
          alert.
    lesson: >-
      A dead-letter queue only helps if someone notices it, fixes the cause, and replays. Replays are late, so the
      version check keeps them from overwriting newer data.
