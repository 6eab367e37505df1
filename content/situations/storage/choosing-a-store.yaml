points:
  - "I start from the workload: how much data and traffic there is, and how it's queried."
  - A relational database is my default, for its transactions, constraints, and flexible queries.
  - I add another store only for the part that outgrows it, since each is one more system to run.
say: I'd move a table out when its writes outgrow one primary, and leave the rest.

takes:
  - question: storage/hotel-bookings-in-cassandra
  - question: storage/where-parking-photos-go
