points:
  - One key lives on one server, so adding shards or moving the key doesn't spread its load.
  - "I cut the requests that reach it: with local copies if they're reads, or with batches if they're writes."
  - The price is a value that's slightly out of date.
say: 200 web servers with a one-second copy make 200 requests a second, no matter how many people watch.

takes:
  - question: load/banner-on-every-page
  - question: load/a-cheer-button-on-one-counter
