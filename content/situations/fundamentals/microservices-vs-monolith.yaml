points:
  - I start with a monolith, and split off a service when a team has to release or scale its part independently.
  - A service owns its data, so no local transaction covers it and its caller.
  - Each call to it crosses the network and can fail, so what changes together stays together.
say: I'd start with a modular monolith, and extract a service when a team is blocked on releases.

takes:
  - id: stock-as-its-own-service
    situation: >-
      Your store is a monolith, run by one team of six, with no trouble releasing or scaling it. Checkout reduces the
      stock and saves the order in one transaction. A teammate wants to move stock into a service with its own database,
      and replace that function call with an HTTP call. Nothing else would change.
    ask: What would happen when saving an order fails, and would you split?
    options:
      - text: Stock would stay reduced, with no order to match. I'd keep the monolith.
      - text: The stock change would roll back, as it does today. I'd split them.
        reply: The stock service has already committed, in its own database. Your rollback doesn't reach it.
      - text: The stock would stay reduced, but I'd split them so that we can scale.
        reply: >-
          You have no scaling problem, and no second team. You'd need a saga to get back what one transaction gives you
          today.
      - text: The stock's row would stay locked for a while, so I wouldn't split them.
        reply: Nothing stays locked. The stock service committed before it responded, and that change is final.
    lesson: >-
      A service owns its data, so no local transaction covers it and its caller. That price is worth paying for
      independent releases or scaling, and this team needs neither.
  - id: which-part-becomes-a-service
    situation: >-
      Your store is a monolith that ships every two weeks. Orders and stock change in one transaction, and one team owns
      both. The recommendations team wants to release daily. It has its own tables, and pages work without it.
    ask: What do you split off, if anything?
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
