points:
  - All nodes have to decide on the same value, out of those that were proposed.
  - A decision is final, even if nodes crash and come back.
  - Each decision needs a majority, so I use consensus only for facts that must be unique.
say: Nodes must agree on one proposed value and never change their minds. Only progress may depend on timing.

takes:
  - id: what-needs-consensus
    situation: >-
      Five servers run a video site. They count views, which only have to add up eventually. They also decide which one
      of them owns each month's billing run, and a run must never have two owners, even if servers crash and restart.
    ask: Where do you use consensus, and what must it guarantee?
    options:
      - text: "Just for billing: the servers agree on a single owner, and that's final."
      - text: "For the owner and the views: all agree on each value, and that's final."
        reply: Each view would wait for a majority, and gain nothing. Counts add up in any order.
      - text: "For the owner only: all agree on one candidate, until a server restarts."
        reply: >-
          If a restart can undo the decision, the old owner and a new one can both bill. A decision has to survive
          crashes.
      - text: "For neither: the owner is the lowest-numbered server that seems to be up."
        reply: Servers can disagree about who's up. Then two of them each think that they own the run.
    lesson: >-
      Consensus picks one proposed value, and never changes it. Each decision needs a majority, so you save it for facts
      that must be unique.
    answer: >-
      I'd use consensus only to choose each billing run's owner. It has to guarantee that all servers decide on the same
      proposed owner, and that the decision is final, even across restarts. Picking the lowest-numbered server that
      seems to be up isn't enough, because servers can disagree about who's up, and then two of them bill. View counts
      add up in any order, so each server can count on its own. Each decision costs a round trip to a majority, and
      without a majority, billing waits. That's fine once a month, but not for every view.
  - id: a-second-proposal-for-a-name
    situation: >-
      Five nodes use consensus to decide who gets a username. Three of them accept Ana, so she's chosen, and she's told
      so. Then those three restart with their disks intact, and one of the other two proposes Ben for the same decision.
    ask: What may the nodes decide now?
    options:
      - text: Only Ana, whichever majority takes part.
      - text: Ben, if a majority takes part in his proposal.
        reply: Any majority includes a node that accepted Ana. A later proposal can't replace a value that was chosen.
      - text: Ana on three nodes, and Ben on the other two.
        reply: That breaks agreement. No two nodes may decide differently, and two of five can't decide anything alone.
      - text: Either one, since the restarts void the decision.
        reply: A decision is final, even across crashes. That's why nodes store what they accept before they answer.
    lesson: >-
      All nodes have to decide on the same proposed value, for good. Each decision takes a majority, and any majority
      includes a node that remembers Ana.
    answer: >-
      They can only decide on Ana. Three of the five accepted her, so she's chosen, and a decision is final. Ben's
      proposal needs a majority, too, and any majority includes at least one of those three. That node reports Ana, and
      the proposer has to carry on with her name. The restarts change nothing, because each node wrote what it accepted
      to disk before it answered. That's the cost of a final decision: it takes a disk write on a majority, and two
      nodes on their own can't decide anything.
