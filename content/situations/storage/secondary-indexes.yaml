points:
  - An index is a sorted copy of some columns, so a lookup reads a few pages instead of the whole table.
  - It helps only if its order fits the query, and leads to a small part of the table.
  - Each index takes space, and slows down writes.
say: The index turns 2.5 million page reads into five, and adds an entry to every insert.

takes:
  - question: storage/latest-orders-of-a-customer
  - id: index-for-a-tracking-number
    situation: >-
      A table has 100 million orders, and takes many inserts. Support finds one order by its tracking number, which
      scans the whole table. A nightly report adds up all domestic orders, which are half of the rows, spread evenly
      through the table.
    ask: Which indexes do you add, and at what price?
    options:
      - text: One on the tracking number, which slows inserts down a bit.
      - text: One on the tracking number, and inserts cost the same.
        reply: The index is a second, sorted structure. Every insert has to add an entry to it.
      - text: One on the country, and the report reads just a few pages.
        reply: >-
          Nearly every page has a domestic order, so the report still reads the whole table. And support still scans it.
      - text: One on each of the two, and both queries read just a few pages.
        reply: >-
          The report needs half of the rows, from nearly every page. That index slows down inserts, and saves nothing.
    lesson: >-
      A sorted index leads to one order in a few pages, and costs an entry for each insert. It can't save much for a
      query that needs rows from every page.
