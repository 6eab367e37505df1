points:
  - I start from what the contract or the law requires, and for which data.
  - The rule covers every copy, including replicas, backups, and logs.
  - That limits where I can fail over, so recovery has to work inside the boundary.
say: Does it have to be stored there, or also processed there? And may support look at it from abroad?

takes:
  - question: replication/one-region-in-the-country
  - id: eu-customer-and-its-copies
    situation: >-
      A contract says that a customer's personal data is stored only in the EU, encrypted or not. Its database is in
      Frankfurt, with a failover replica in Virginia. Backups and request logs, which contain names, also go to
      Virginia. You still have to survive the loss of Frankfurt.
    ask: What do you change, and why?
    options:
      - text: Move everything that's in Virginia to a second region in the EU.
      - text: Move the replica and backups to Ireland, and leave the logs in Virginia.
        reply: The logs contain names, so they're a copy of personal data, too.
      - text: Move the replica, backups, and logs to Frankfurt.
        reply: That meets the contract, but losing Frankfurt now takes every copy with it.
      - text: Leave the replica, backups, and logs in Virginia, encrypted with EU keys.
        reply: This contract covers the data whether it's encrypted or not. It's still stored in Virginia.
    lesson: >-
      The contract covers every copy of the personal data. So recovery has to work inside the EU, which takes a second
      region there.
