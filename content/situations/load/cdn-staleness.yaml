points:
  - Each cache keeps its own copy, and reuses it for as long as its max-age allows.
  - Changing the origin doesn't change those copies, and a purge only clears the caches that it reaches.
  - For a change to show sooner, I purge from the origin outward, or use a new URL.
say: An article can be a minute old. A purge usually makes it less.

takes:
  - question: load/stylesheet-after-a-purge
  - question: load/purging-edges-and-a-shield
