points:
  - Each cache keeps its own copy, and reuses it for as long as its max-age allows.
  - Changing the origin doesn't change those copies, and a purge only clears the caches that it reaches.
  - For a change to show sooner, I purge from the origin outward, or use a new URL.
say: An article can be a minute old. A purge usually makes it less.

takes:
  - question: load/stylesheet-after-a-purge
  - id: correction-behind-a-shield
    situation: >-
      Your news site's 40 CDN edges fetch their misses from one shield cache, which fetches from the origin. A busy
      article needs a correction under the same URL, and can't wait for its max-age. You can fix the origin, purge the
      shield, and purge the edges. Each step finishes before the next begins, including any fetches in flight.
    ask: Which steps do you take, and in what order?
    options:
      - text: Fix the origin, purge the shield, and then purge the edges.
      - text: Fix the origin, purge the edges, and then purge the shield.
        reply: An edge that misses in between gets the old article from the shield, and keeps it.
      - text: Purge the shield, purge the edges, and then fix the origin.
        reply: >-
          The next reader fills both caches with the old article again. Fixing the origin doesn't change those copies.
      - text: Fix the origin, and purge only the shield, which feeds the edges.
        reply: >-
          An edge doesn't ask the shield while its own copy is fresh. A purge only clears the caches that it reaches.
    lesson: >-
      Each cache keeps its own copy, and refills from the layer behind it. So you work from the origin outward. Browsers
      still keep their copies until those expire.
