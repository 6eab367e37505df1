points:
  - An inverted index lists the documents for each word, so a search doesn't have to scan them.
  - It's a copy that I feed from the database's changes, so it's usually seconds behind.
  - The database stays the source of truth, and I can rebuild the index from it.
say: The database is the source of truth. I can rebuild the index from it, and switch over with an alias.

takes:
  - id: search-for-a-marketplace
    situation: >-
      Your marketplace has 200 million listings in a SQL database. Search uses LIKE with a leading wildcard, and takes
      minutes. You want ranked results for any words, and they may be seconds old, but no edit may go missing for good.
      Checkout needs the current price.
    ask: How do you build search?
    options:
      - text: Stream the database's changes to a search engine. Checkout stays on SQL.
      - text: Stream the database's changes to a search engine. Checkout reads the engine.
        reply: The index is a copy that lags. Checkout would sometimes charge an old price.
      - text: Have the app write to the database, then a search engine. Checkout reads the database.
        reply: A crash between the two writes leaves the index wrong, and nothing repairs it.
      - text: Add a B-tree index on the text. Search and checkout read the database.
        reply: A B-tree sorts by the start of the text. It can't find a word in the middle, or rank the matches.
    lesson: >-
      An inverted index finds and ranks listings by their words. It's a lagging copy, fed from the database's changes,
      so anything that must be current reads the database.
  - id: dropping-the-listings-table
    situation: >-
      Listings live in a SQL database, and a search engine indexes their text from the database's changes. Sellers have
      to see an edit as soon as they've saved it. To simplify things, a teammate wants to serve every page from the
      index, and drop the table.
    ask: Which reads do you serve from each?
    options:
      - text: Searches from the index, and the seller's own page from the table.
      - text: Everything from the index, with the table kept as a backup.
        reply: The index is usually seconds behind. A seller saves, reloads, and sees the old text.
      - text: Everything from the index, with the table dropped entirely.
        reply: >-
          The index is fed from that table. You'd lose what you rebuild it from when its mapping changes, or it goes
          wrong.
      - text: Everything from the table, with a B-tree index on the text.
        reply: A B-tree sorts by the start of the text. Finding a word in the middle still scans every listing.
    lesson: >-
      The inverted index finds listings by their words, but it's a copy that lags. The table is the source of truth, for
      fresh reads and for rebuilding the index.
