points:
  - I alert on metrics that users would feel, not on every possible cause.
  - A trace follows one request through all services, and shows where it failed or spent its time.
  - That service's logs give me the cause, and a trace ID ties them together.
say: We get paged for failed bookings. Everything else is there to find out why.

takes:
  - id: from-a-page-to-the-cause
    situation: >-
      A booking passes through ten services, each with metrics, traces, and logs. Sometimes, 5% of bookings fail, for a
      different reason each time. CPU spikes are common, and usually harmless.
    ask: What do you alert on, and how do you get from there to the cause?
    options:
      - text: Alert on the booking error rate, and follow a failed trace to its logs.
      - text: Alert on high CPU, open a trace from that host, and read that service's logs.
        reply: You'll be woken by harmless spikes, and sleep through failures that use no CPU.
      - text: Alert on each logged error, open its trace, and check the booking metrics.
        reply: Ten services log errors all day, and users feel few of them. You'll learn to ignore the pager.
      - text: Alert on failed bookings, and find the failed request in each service's metrics.
        reply: A metric adds up many requests. It can't show you what happened to one.
    lesson: >-
      A metric tells you that users are hurt, a trace tells you where, and the logs tell you why. The trace ID leads
      from one to the next.
  - id: slow-checkouts-in-eight-services
    situation: >-
      One checkout in 50 takes over five seconds, and you only found out from complaints. A checkout passes through
      eight services. Each has a dashboard of its average latency, and logs with no shared ID.
    ask: What do you add to notice this and find its cause?
    options:
      - text: A p99 alert, and distributed traces whose ID is in each log line.
      - text: An alert on checkout's average, and traces that link to every service's logs.
        reply: >-
          An average blends one slow request with 49 fast ones, and hides it. Alert on the tail, which is what those
          users feel.
      - text: An alert on checkout's average, and more detailed logs in every service.
        reply: >-
          An average hides one slow request in 50. And without a shared ID, you can't tell which log lines belong to it.
      - text: A p99 alert, and the request ID as a label on every metric.
        reply: >-
          That makes a new time series for every request, and overwhelms the metrics system. Following one request is a
          trace's job.
    lesson: >-
      The p99 shows what the slowest users feel. A trace shows which service took the time, and its ID finds that
      service's log lines.
