points:
  - The load balancer keeps sending a dead server its share until it detects the failure.
  - Health checks take about the interval times the failure threshold to detect it.
  - Reacting sooner fails fewer requests, but risks removing a healthy server.
say: The load balancer skips a server once it fails its health checks. Until then, it keeps sending it requests.

takes:
  - id: one-of-five-crashes
    situation: >-
      A load balancer spreads 1,000 requests a second over five servers, by round-robin, without retries. It checks each
      server every 10 seconds, and removes one only after three failed checks in a row. One server crashes right after
      passing a check.
    ask: About how many requests fail, and what would it cost to cut that?
    options:
      - text: 6,000. A lower threshold risks removing healthy servers.
      - text: 2,000. Removing servers sooner only costs a few more checks.
        reply: That's only the time until the first failed check. The server gets its share until it has failed three.
      - text: 30,000. Removing servers sooner risks false alarms.
        reply: That's all of your traffic for 30 seconds. The dead server gets only a fifth of it.
      - text: 6,000. Removing servers sooner only costs a few more checks.
        reply: It also costs false alarms. A brief stall or a lost packet then takes a healthy server out.
    lesson: >-
      The dead server keeps getting 200 requests a second for three checks, or 30 seconds. Reacting sooner fails fewer,
      but mistakes more hiccups for crashes.
  - id: tuning-the-health-checks
    situation: >-
      Your load balancer removes a server after a set number of failed health checks in a row, and each check gets half
      a second to answer. Healthy servers sometimes stall for up to two seconds, and must stay in rotation. A dead
      server may get requests for ten seconds at most.
    ask: How do you set the interval and the threshold?
    options:
      - text: Check every 2 seconds, and remove after 3 failures.
      - text: Check every second, and remove after 1 failure.
        reply: That finds a dead server quickly, but a two-second stall now removes a healthy one.
      - text: Check every 5 seconds, and remove after 3 failures.
        reply: Detection takes the interval times the threshold. The dead server gets its share for up to 15 seconds.
      - text: Check every 8 seconds, and remove after 1 failure.
        reply: >-
          Checking less often doesn't prevent false alarms. One check that lands in a stall still removes a healthy
          server.
    lesson: >-
      A dead server gets its share for about the interval times the threshold, here six seconds. Three failures span
      four seconds, so a short stall doesn't count.
