points:
  - Pushing a post makes a feed one cheap read, but costs a write for every follower.
  - Pulling makes posting cheap, but costs a lookup for every account that the reader follows.
  - I push ordinary accounts' posts, and merge in the largest accounts' posts at read time.
say: I compare how often an account posts with how often its followers look.

takes:
  - id: a-star-joins-the-feed
    situation: >-
      Your users follow about 200 accounts each, and open their feeds far more often than they post. Most accounts have
      a few hundred followers, but a few have 50 million. The feed store takes 250,000 inserts a second. A feed may take
      only a few lookups, and a post has to show up within seconds.
    ask: How do posts get into feeds?
    options:
      - text: Push ordinary accounts' posts, and pull the largest accounts' posts.
      - text: Push every account's posts into the feeds of all its followers.
        reply: One post to 50 million followers takes 200 seconds of the whole store's capacity.
      - text: Pull every account's posts whenever a follower opens the feed.
        reply: Posting is cheap now, but each feed takes 200 lookups, and that's your most frequent request.
      - text: Pull ordinary accounts' posts, and push the largest accounts' posts.
        reply: "That's the expensive half of each: nearly 200 lookups for a feed, and 50 million inserts for a post."
    lesson: >-
      Pushing keeps reads cheap, and is affordable for a few hundred followers. Pulling the few largest accounts adds a
      few lookups, and avoids their huge bursts of writes.
  - id: from-pull-to-push
    situation: >-
      Your feed looks up the latest posts of all 300 accounts that a user follows, each time she opens it, and that's
      too slow. Reads far outnumber posts. A teammate wants to copy every post into its followers' stored feeds instead.
      A few accounts have 30 million followers.
    ask: What does that change gain and cost?
    options:
      - text: Feeds take one read, but the largest accounts cause huge bursts of writes.
      - text: Feeds take one read, and posting still takes a single write.
        reply: The work has moved, not vanished. Each post now takes a write for every follower.
      - text: Feeds take one read, but users who follow many accounts cause bursts of writes.
        reply: >-
          The cost of a post depends on its author's followers. The bursts come from accounts that many people follow.
      - text: Feeds still take 300 lookups, but each of them is much faster.
        reply: A pushed feed is already assembled. Opening it reads one list.
    lesson: >-
      Pushing trades a lookup per followed account for a write per follower. That pays off for ordinary accounts, so you
      keep pulling only the largest.
