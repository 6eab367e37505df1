points:
  - Changes that are each valid alone can break a rule once they're merged.
  - Changes that can't break the rule need no coordination.
  - For the rest, I either wait for the other side, or give each side its share in advance.
say: If changes that are valid on their own can merge into an invalid state, that rule needs coordination.

takes:
  - question: concurrency/wallet-in-a-disconnected-region
  - id: likes-and-usernames
    situation: >-
      Your social app takes writes in two regions, and merges them later. Users like posts, and pick usernames. Each
      like has to be counted eventually, and a confirmed username must belong to one user for good.
    ask: Which of these writes need coordination between the regions, and why?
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
