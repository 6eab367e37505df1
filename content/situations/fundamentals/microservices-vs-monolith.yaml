points:
  - I start with a monolith, and split off a service when a team has to release or scale its part independently.
  - A service owns its data, so no local transaction covers it and its caller.
  - Each call to it crosses the network and can fail, so what changes together stays together.
say: I'd start with a modular monolith, and extract a service when a team is blocked on releases.

takes:
  - question: fundamentals/stock-moves-to-a-service
  - id: which-part-becomes-a-service
    situation: >-
      Your store is a monolith that ships every two weeks. Orders and stock change in one transaction, and one team owns
      both. The recommendations team wants to release daily. It has its own tables, and pages work without it.
    ask: What do you split off, if anything, and why?
    options:
      - text: Only recommendations, together with its tables.
      - text: Orders, stock, and recommendations, each with its tables.
        reply: Orders and stock lose their shared transaction, and gain a call that can fail. No team needed that split.
      - text: Only stock, since it's the most critical part.
        reply: That breaks the transaction with orders, and the recommendations team still waits two weeks.
      - text: Nothing, and run more copies of the monolith.
        reply: More copies add capacity. They don't let one team release without the others.
    lesson: >-
      A service is worth its network calls where a team needs its own releases, and the data separates cleanly. Orders
      and stock change together, so they stay together.
