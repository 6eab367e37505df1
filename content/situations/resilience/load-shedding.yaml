points:
  - Above capacity, the queue grows until requests wait longer than their callers do.
  - Then the server works at full speed on answers that no one is waiting for.
  - I keep the queue short, and reject the excess early, so that the rest succeeds.
say: At twice our capacity, half of the requests get an error right away, and half get their response.

takes:
  - question: resilience/full-speed-and-no-answers
  - id: twice-the-traffic-for-an-hour
    situation: >-
      Your service handles 1,000 requests a second, oldest first, and can't tell when a caller has left. For the next
      hour, 2,000 a second will arrive, and you can't add servers. Callers give up after two seconds.
    ask: How do you get the most requests answered in time?
    options:
      - text: Cap the queue at about a second of work, and reject the rest.
      - text: Queue a minute's worth of requests, and reject any beyond that.
        reply: That queue fills up, and then everyone in it waits a minute. You answer only callers who have left.
      - text: Queue every request, so that none of them has to be rejected.
        reply: The queue grows by 1,000 a second. Within seconds, every request waits longer than its caller does.
      - text: Queue every request, and have callers retry when they time out.
        reply: Retries add load to a server that's already behind. The waits only grow faster.
    lesson: >-
      You can only serve half, so the other half should fail early and cheaply. A short queue keeps the wait below the
      callers' timeout.
