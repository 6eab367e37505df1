points:
  - "A deadlock is a cycle: each transaction holds a lock that the next one needs."
  - If they all take their locks in the same order, no cycle can form.
  - Detection breaks a cycle by aborting one transaction, which then has to retry.
say: Each transaction holds a lock that the other one needs, so they wait in a cycle.

takes:
  - id: two-transfers
    scenario: lock-order
    situation: >-
      A transfer locks two accounts. Account A, which has the lower ID, pays B just as B pays A. Support also runs a
      script that you can't change, and it locks accounts in any order.
    ask: How do your transfers lock?
    controls:
      A transfer first locks:
        The payer: t1=ab&t2=ba
        The lower ID: t1=ab&t2=ab
        The payee: t1=ba&t2=ab
      If two wait for each other:
        Let them wait it out: detector=off
        Abort one, and retry it: detector=on
    require:
      - need: Two transfers never hang or abort each other.
        always: all_end and aborts = 0
        headline: The transfers deadlock{if(aborts > 0, ', and one is aborted', '')}.
        reply: >-
          The same rule gave the two transfers opposite orders, so each holds the lock that the other needs.
          {if(aborts > 0, 'The database breaks the cycle, but only by throwing away the work of one.', 'No amount of
          waiting ends a cycle.')}
      - need: A transfer and the script never hang.
        cases: [t1=ab&t2=ba]
        always: all_end
        headline: The script and a transfer wait for each other forever.
        reply: >-
          The script locked B and then A, while your transfer held A. A lock order only protects you from code that
          follows it, and no amount of waiting ends a cycle.
    lesson: >-
      If everyone locks in order of ID, the waits can't form a cycle. Detection and a retry are the safety net for code
      that doesn't follow that order.
    answer: >-
      I'd have every transfer lock the lower ID first, no matter who pays. Then the second transfer waits at the first
      lock, holding nothing, so no cycle can form. Locking the payer first sounds consistent, but it gives these two
      transfers opposite orders. The script doesn't follow my order, so I also let the database detect a cycle and abort
      one side, since waiting never ends a deadlock. The cost is that I need both accounts up front, and code that
      retries an aborted transfer.
    harder:
      situation: >-
        A transfer locks two accounts, and nothing else locks them. Accounts are spread over two shards, and each shard
        has its own IDs. A is account 7 on shard 2, and B is account 7 on shard 1. A pays B just as B pays A.
      ask: Which account does a transfer lock first, and what happens if two wait for each other?
      controls:
        A transfer first locks:
          The lower ID, or the payer in a tie: t1=ab&t2=ba
          The lower shard, then the lower ID: t1=ba&t2=ba
          The payee: t1=ba&t2=ab
        If two wait for each other:
          Let them wait it out: detector=off
          Abort one, and retry it: detector=on
      require:
        - need: Two transfers never hang.
          always: all_end
          headline: The transfers wait for each other forever.
          reply: >-
            Your order depends on who pays, so the two transfers started on different shards. Each holds the lock that
            the other needs.
        - need: No transfer is aborted.
          always: aborts = 0
          headline: The transfers deadlock, and one is aborted.
          reply: >-
            Your order depends on who pays, so the two transfers started on different shards. The abort ends the
            deadlock, but it doesn't prevent the next one.
      lesson: The order has to rank any two locks the same way for everyone. Shard and ID together leave no ties.
      answer: >-
        I'd lock by shard first, and then by ID. That pair ranks any two accounts the same way for everyone, so both
        transfers start with B, and the second one waits while it holds nothing. The ID alone leaves a tie here, and
        breaking it by who pays gives the two transfers opposite orders. With no cycle possible, detection is only a
        safety net. The cost is that I have to know both accounts up front, and all future code has to follow the same
        order.

  - id: restock-job
    scenario: lock-order?t1=ba
    slots: { transaction: transaction, row: product }
    names: { T1: Restock, T2: Checkout }
    situation: >-
      A vendor's restock job locks product rows from the highest ID down, and you can't change it. Your checkout locks
      the products in a cart. Both need products A and B, and A has the lower ID. Now and then, a foreign key also takes
      a lock out of order.
    ask: How does your checkout lock?
    controls:
      Checkout first locks:
        The lowest ID: t2=ab
        The highest ID: t2=ba
      If two wait for each other:
        Abort one, and retry it: detector=on
        Let them wait it out: detector=off
    require:
      - need: Their product locks never cause a hang or an abort.
        always: all_end and aborts = 0
        headline: The job and the checkout deadlock{if(aborts > 0, ', and one is aborted', '')}.
        reply: >-
          The job holds B and wants A, while your checkout holds A and wants B. Sorting your own locks doesn't help
          unless everyone sorts them the same way.
      - need: A lock that's out of order never causes a hang.
        cases: [t2=ab]
        always: all_end
        headline: One lock is out of order, and both wait forever.
        reply: >-
          A lock that isn't in your code came out of order, and now each waits for the other. No amount of waiting ends
          a cycle.
    lesson: >-
      Any order prevents cycles if everyone follows it, so you adopt the job's. Detection and a retry cover the locks
      that you don't control.
    answer: >-
      I'd lock the highest ID first, because that's what the vendor's job does. Any order prevents a cycle, as long as
      everyone follows the same one, and mine is the only code that I can change. Lowest first is the usual habit, but
      then I'd hold A and want B, while the job holds B and wants A. A foreign key can still take a lock out of order,
      so I let the database detect that and abort one side. That costs an occasional retry.
    harder:
      scenario: lock-order
      situation: >-
        A restock job locks the product rows in a delivery, and a checkout locks those in a cart. Both need products A
        and B. You own both, they'll follow one rule, and nothing else takes locks. A teammate wants to lock the
        scarcest product first. Stock changes all the time, and carts and deliveries list products in any order.
      ask: What do both sort their locks by, and what happens if they wait for each other?
      controls:
        Both sort by:
          Stock, lowest first: t1=ab&t2=ba
          Product ID, lowest first: t1=ab&t2=ab
          Position in the cart or delivery: t1=ba&t2=ab
        If two wait for each other:
          Abort one, and retry it: detector=on
          Let them wait it out: detector=off
      require:
        - need: Their product locks never cause a hang.
          always: all_end
          headline: The job and the checkout wait for each other forever.
          reply: >-
            {if(t1 = 'ab', 'The stock changed between their two sorts', 'The cart and the delivery listed the products
            differently')}, so one rule gave them opposite orders. Each holds the lock that the other needs.
        - need: Their product locks never cause an abort.
          always: aborts = 0
          headline: The two deadlock, and one is aborted.
          reply: >-
            {if(t1 = 'ab', 'The stock changed between their two sorts', 'The cart and the delivery listed the products
            differently')}, so one rule gave them opposite orders. The abort ends this deadlock, but not the next.
      lesson: Sort by something that's the same for everyone and never changes, such as the primary key.
      answer: >-
        I'd have both sort by product ID. It's the same for everyone and never changes, so both go for the same product
        first, and the second one waits while it holds nothing. Sorting by stock looks like one rule, but the stock can
        change between the two sorts, and then they get opposite orders. Detection would only clean up afterward, by
        aborting one of them. The cost is that each has to know all its products, and sort them, before it takes the
        first lock.
