points:
  - A service publishes a fact, and doesn't know who reacts to it, or when.
  - Consumers run independently, so nothing orders their work, or notices that a step never happened.
  - If a step has to happen, or to come after another, I make that explicit, with its own event or a deadline.
say: >-
  Any service can subscribe to OrderPlaced. For the steps that have to happen, I use an orchestrator, so I can see where
  an order is stuck.

takes:
  - question: messaging/notified-before-transcoding
  - question: messaging/order-that-no-one-answers
