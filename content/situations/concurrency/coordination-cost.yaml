points:
  - Changes that are each valid alone can break a rule once they're merged.
  - Changes that can't break the rule need no coordination.
  - For the rest, I either wait for the other side, or give each side its share in advance.
say: If changes that are valid on their own can merge into an invalid state, that rule needs coordination.

takes:
  - id: wallet-in-two-regions
    situation: >-
      Two regions record a wallet's deposits and withdrawals as entries with unique IDs, and merge them later. The
      balance is $80, and it must never go negative. The link can fail for hours, and both regions should still take
      deposits and some withdrawals.
    ask: What may each region accept on its own?
    options:
      - text: Any deposit, and withdrawals from its own $40 share.
      - text: Any deposit, and withdrawals that its copy of the balance covers.
        reply: >-
          Each region sees $80, and each can pay it out. Both are right on their own, and the merged balance is $80
          below zero.
      - text: Any deposit, and any single withdrawal of up to $40.
        reply: Each region can accept two of those. The share has to limit the total, not each withdrawal.
      - text: "Nothing: every change has to wait for the other region."
        reply: >-
          That's safe, but you turn away more than you have to. A deposit can't overdraw the wallet, and neither can a
          share that was set aside.
    lesson: >-
      Withdrawals that are each valid can merge into an overdraft, so each region gets its share in advance, and has to
      ask for more. Deposits can't break the rule.
    answer: >-
      I'd let each region take any deposit, and withdrawals from its own $40 share. A deposit can't overdraw the wallet,
      so it needs no coordination. The shares add up to the balance, so whatever each region spends, the merged result
      can't go negative. If each checked only its copy of the balance, both could pay out the same $80. The cost is that
      a region has to ask for more once its share is gone. While the link is down, it may refuse a withdrawal that the
      wallet could cover.
  - id: likes-and-usernames
    situation: >-
      Your social app takes writes in two regions, and merges them later. Users like posts, and pick usernames. Each
      like has to be counted eventually, and a confirmed username must belong to one user for good.
    ask: Which of these writes need coordination between the regions?
    options:
      - text: Usernames do, and likes don't.
      - text: Likes do, and usernames don't.
        reply: A unique index only sees its own region, so both can confirm the same name. Likes add up in any order.
      - text: Both kinds of write do.
        reply: >-
          You're paying a round trip for each like, and it protects no rule. Two valid sets of likes merge into a valid
          one.
      - text: Neither does, given a merge rule.
        reply: A merge rule picks a winner afterward. By then, you've told two users that the name is theirs.
    lesson: >-
      Two sign-ups that are each valid can merge into a duplicate, so a region has to ask, or own that name in advance.
      No merge of likes can break a rule.
    answer: >-
      I'd coordinate usernames, and not likes. I ask whether two changes that are each valid can merge into something
      invalid. Likes can't, because they add up in any order. But two regions can each give out the same name, so a
      region has to ask first, or own that name in advance. A merge rule comes too late, since I've already told both
      users that the name is theirs. The cost is that some sign-ups need a round trip, and have to wait or fail while
      the link is down.
