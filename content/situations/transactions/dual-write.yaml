points:
  - A commit and a write to another system are two steps, and either can succeed without the other.
  - Changing their order doesn't fix that, and a rollback can't take back what I've published.
  - I commit to one system, and derive the other from it, with an outbox or change data capture.
say: I write once, and derive the rest from that.

takes:
  - question: transactions/publish-before-commit
  - id: order-and-its-event
    situation: >-
      Your service commits an order to its database, and then publishes an event to a broker. After a crash, some orders
      have no event. You need an event for every committed order, and for no other.
    ask: What do you change?
    options:
      - text: Commit only to the database, and publish from an outbox or its log.
      - text: Publish first, and commit once the broker has acknowledged it.
        reply: That moves the gap. A crash in between now leaves an event for an order that doesn't exist.
      - text: Publish inside the transaction, and roll back if anything fails.
        reply: The broker isn't part of that transaction. A rollback doesn't take the event back.
      - text: Keep the order of the steps, and retry the publish until it works.
        reply: The retry loop dies in the same crash. Nothing remembers that the event is owed.
    lesson: >-
      Two independent writes can always be separated by a crash. With one commit, the event follows from what's stored,
      a little later and possibly twice.
