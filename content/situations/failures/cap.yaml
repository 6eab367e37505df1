points:
  - During a partition, a cut-off node can refuse and stay consistent, or answer and risk being wrong.
  - To keep one consistent copy, at most one side can go on taking writes.
  - I choose by what a refusal costs, and what a wrong answer costs.
say: I can't rule out partitions. I can only choose whether a cut-off node refuses, or risks a wrong answer.

takes:
  - id: concert-seats
    scenario: partition?keys=1
    slots: { item: seat, key: seat, side-a: East, side-b: West }
    names: { "1": Ana, "2": Ben, "3": Ben, "4": Ben, old: free, reads old: sees free, reads: sold to, saved: sold to }
    situation: >-
      You sell concert seats from two regions, East and West, and every node has a copy of the seat map. Most customers
      are in East. The link between the regions can fail for hours, and customers then reach only their own region.
    ask: Who answers while the link is down, and where do you put the nodes?
    controls:
      While the link is down:
        Both sides sell, and sync later: policy=accept
        A majority sells, and both sides show seats: policy=local-reads
        Only a majority answers at all: policy=majority
      Nodes in East + West:
        2 + 2: n=4&a=2&b=2
        3 + 2: n=5&a=3&b=2
        2 + 3: n=5&a=2&b=3
        3 + 3: n=6&a=3&b=3
    require:
      - need: No seat is sold twice.
        always: conflicts = 0
        headline: East and West both sell the same seat.
        reply: >-
          Neither side could hear the other, so each sold the seat, and no sync can give it to both customers. Staying
          available on both sides is what cost you consistency.
      - need: East keeps selling.
        always: writers = 'side A'
        headline: East has no majority, and can't sell.
        reply: >-
          East has {a} of {n} votes, and needs {majority}. {if(a = b, 'An even split leaves no majority, so you gave up
          availability on both sides.', 'Only one side can go on, and you picked the one with fewer customers.')}
      - need: No one is shown a sold seat as free.
        always: stale_reads = 0
        headline: West still shows a seat that East has sold.
        reply: >-
          West can't hear about East's sales, so its seat map is out of date. A cut-off node that answers at all can be
          wrong, even if it only reads.
    lesson: >-
      You can't rule out the partition, so a cut-off node either refuses or risks being wrong. To keep one consistent
      copy, only one side can go on, and three of five nodes make that East.
    harder:
      situation: >-
        You sell concert seats from two regions, East and West, and every node has a copy of the seat map. Most
        customers are in East. The link between the regions can fail for hours, and customers then reach only their own
        region. West's customers can wait to buy, but they'd rather see an old seat map than an error.
      ask: Who answers while the link is down, and where do you put the nodes?
      require:
        - need: No seat is sold twice, but a seat map may be out of date.
          always: conflicts = 0
          headline: East and West both sell the same seat.
          reply: West only needed to show seats. You let it sell, too, and two customers have the same seat.
        - need: East keeps selling.
          always: writers = 'side A'
          headline: East has no majority, and can't sell.
          reply: East has {a} of {n} votes, and a sale needs {majority}.
        - need: Both regions can browse.
          always: readers = 'every side'
          headline: West answers nothing.
          reply: West has a seat map that its customers would accept, and it returns errors instead.
      lesson: >-
        You choose for each operation. A wrong sale is expensive, so West refuses it. An old seat map is cheap, so West
        shows it.

  - id: cart-during-a-partition
    scenario: partition?n=5&a=3&b=2
    slots: { item: record, side-a: Phone, side-b: Laptop }
    names: { x = 1: tea, x = 4: jam, k1 = 1: tea, k4 = 4: jam, "1": tea, "4": jam, old: empty }
    situation: >-
      Carts are on five nodes, and the network splits them three to two. A customer's phone reaches one side and her
      laptop the other, and she adds items on both. An error loses the sale, but she won't mind if an item shows up late
      on her other device.
    ask: Who takes her writes, and how do you store the cart?
    controls:
      Writes are taken by:
        Both sides: policy=accept
        Only the side with a majority: policy=majority
        A majority, while both sides serve reads: policy=local-reads
      The cart is stored as:
        One value that each write replaces: keys=1
        Each device's additions, merged when it's read: keys=5
    require:
      - need: She can add an item on either device.
        always: writers = 'every side'
        headline: Her laptop can't add anything.
        reply: >-
          The cart stays consistent, but her laptop's side has no majority, so it refuses her. You paid for a guarantee
          that this cart doesn't need.
      - need: No saved addition has to be thrown away.
        always: conflicts = 0
        headline: Each side saves a different cart, and only one can stay.
        reply: >-
          Both sides said "saved" to different values of one cart, so one of them goes when the network heals. If both
          sides take writes, the data has to be able to merge.
    lesson: >-
      A refusal costs more here than a stale cart, so both sides answer. That gives up one consistent copy during the
      partition, and it takes data that merges afterward.
    harder:
      scenario: partition?n=4&a=2&b=2&keys=1
      slots: { item: gift card, key: balance, side-a: East, side-b: West }
      names: { "1": $20, "3": $5, old: $50 }
      situation: >-
        You store gift card balances on four nodes, two in East and two in West, and each node has a vote. West gets cut
        off from everything else, but customers keep trying to pay in both regions. You can add a witness, a vote with
        no data, at a third site that East can reach.
      ask: Who takes payments while West is cut off, and do you add the witness?
      controls:
        Payments are taken by:
          Both sides: policy=accept
          Only a side with a majority: policy=majority
        The witness: { Add it: witness=on, Leave it out: witness=off }
      require:
        - need: The same money is never spent twice.
          always: conflicts = 0
          headline: Both sides spend the same balance.
          reply: Each side approved a payment from the same balance, and no merge can take either payment back.
        - need: East keeps taking payments.
          always: writers = 'side A'
          headline: Each side has two of four votes, and both stop.
          reply: The balance is safe, but neither side has a majority, so you're unavailable everywhere.
      lesson: >-
        A wrong balance costs more than a refusal, so only a majority goes on. The witness gives East three of five
        votes, and West has to refuse.
