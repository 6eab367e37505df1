points:
  - I start from what the contract or the law requires, and for which data.
  - The rule covers every copy, including replicas, backups, and logs.
  - That limits where I can fail over, so recovery has to work inside the boundary.
say: Does it have to be stored there, or also processed there? And may support look at it from abroad?

takes:
  - question: replication/one-region-in-the-country
    answer: >-
      I'd keep backups with a second provider in the same country. The contract covers the records in any form, so I
      can't send a replica abroad, or even an encrypted backup. Three zones protect me from a fire in one building, but
      a flood or a bad update can take out the whole region. A second provider gives me a copy that fails separately and
      stays inside the border. The cost is a second set of tools and a slower restore, so I'd rehearse it, and agree
      with the customer on how long an outage may last.
  - id: eu-customer-and-its-copies
    situation: >-
      A contract says that a customer's personal data is stored only in the EU, encrypted or not. Its database is in
      Frankfurt, with a failover replica in Virginia. Backups and request logs, which contain names, also go to
      Virginia. You still have to survive the loss of Frankfurt.
    ask: What do you change?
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
    answer: >-
      I'd move the replica, the backups, and the logs to a second EU region, such as Ireland. The contract covers every
      copy of the personal data, and the logs count because they contain names. Encrypting them doesn't help, since the
      contract applies either way. Putting everything in Frankfurt would comply, but then losing Frankfurt would take
      every copy with it. The cost is running another region, and giving up one worldwide place to search logs. I'd also
      delete the old copies in Virginia, and tell the customer when the last one is gone.
