points:
  - No single shard can answer or commit a request that spans several, so it costs more, and can partly fail.
  - Something has to connect the shards, such as a global index for a read, or a saga for a write.
  - That has a price, such as an index to keep up to date, or work that's visibly half done.
say: For a transfer, I'd use an atomic commit, or a saga if it's fine to show it as pending.

takes:
  - question: partitioning/gift-of-coins-across-shards
  - id: lookup-by-tracking-number
    situation: >-
      Parcels are spread over 40 shards by sender, which your other queries need. A lookup by tracking number asks every
      shard, and waits for all of them. These lookups now use most of each shard's capacity, and any slow shard delays
      them. They're nearly all for different parcels, and printed tracking numbers can't change.
    ask: How do you fix these lookups, and at what price?
    options:
      - text: Keep a global index from number to shard, and update it for each new parcel.
      - text: Double the number of shards, and move half of the parcels to the new ones.
        reply: Each shard still gets every lookup, and now you wait for the slowest of 80.
      - text: Send a second request to any shard that's slow, and accept a little more load.
        reply: Hedging can trim the tail, but every lookup still asks all 40 shards, and they have little capacity left.
      - text: Return after the first 35 shards have answered, and skip the slowest five.
        reply: The parcel is on exactly one shard, which may be among those five. And all 40 still do the work.
    lesson: >-
      A request without the shard key has to ask every shard, and is as slow as the slowest. A global index cuts that to
      two calls, but each new parcel now takes a write in two places.
