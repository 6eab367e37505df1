points:
  - One counter gives unique IDs, but every writer has to ask it.
  - To avoid that, I use blocks of numbers, the time plus a worker number, or random bits.
  - "I choose by what else the ID has to be: small, roughly in time order, or hard to guess."
say: UUIDv7 for one database, UUIDv4 where ranges live on different servers, and Snowflake if it has to fit 64 bits.

takes:
  - id: ids-for-chat-messages
    situation: >-
      Fifty servers create chat messages, and each needs a unique ID. IDs have to fit in 64 bits, and sort by time to
      within about a second. A server can't make a network call for each ID, and some servers are much busier than
      others.
    ask: How do you generate the IDs?
    options:
      - text: A timestamp, an assigned worker number, and a sequence.
      - text: Blocks of a million numbers from one shared counter.
        reply: >-
          They're unique, but not in time order. A quiet server is still using its old block long after the others have
          moved on.
      - text: Version 7 UUIDs, which start with the time in milliseconds.
        reply: They sort by time, but they take 128 bits, and you have 64.
      - text: The time in microseconds, from each server's clock.
        reply: Two servers can read the same microsecond. Something in the ID has to tell them apart.
    lesson: >-
      A Snowflake ID needs no shared counter, fits in 64 bits, and sorts roughly by time. It stays unique as long as
      worker numbers are, and no worker reuses a timestamp.
  - id: ids-for-private-links
    situation: >-
      Laptops create documents while they're offline, and each document needs a unique ID right away. Anyone who knows
      the ID can open the document, so IDs must be impossible to guess. Their size and order don't matter.
    ask: How do you generate the IDs?
    options:
      - text: Version 4 UUIDs, from a secure random generator.
      - text: The time, a device number, and a sequence.
        reply: They're unique, but predictable. Anyone with one link can try its neighbors.
      - text: Blocks of numbers, fetched while still online.
        reply: That works offline, but the next document's ID is this one plus 1.
      - text: The next value of one counter on the server.
        reply: An offline laptop can't ask the counter. And anyone can count.
    lesson: >-
      With 122 random bits, no one has to ask a counter, and collisions and lucky guesses are both negligible. You give
      up small size and time order, which you don't need here.
