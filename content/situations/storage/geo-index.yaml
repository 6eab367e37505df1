points:
  - A location has two dimensions, so I index it by grid cell, or with a tree of boxes.
  - The nearest point can be across a cell's border, so I read the neighboring cells, too.
  - Cells only give me candidates. I measure real distances last.
say: I read the rider's cell and the ring around it, then sort by distance.

takes:
  - id: drivers-within-a-kilometer
    situation: >-
      You track a million drivers, and need all those within 1 km of a rider, many times a second. They're indexed in
      square cells that are 1 km wide.
    ask: How do you find them?
    options:
      - text: Read the 3-by-3 block centered on the rider's cell, then filter by distance.
      - text: Read only the rider's own cell, then filter its drivers by distance.
        reply: A rider near the border has drivers a few meters away in the next cell. You'd miss them.
      - text: Read the rider's cell and its eight neighbors, then return all their drivers.
        reply: Those nine cells are 3 km across. Many of their drivers are too far away.
      - text: Read the rider's cell and the four that share a side, then filter by distance.
        reply: A rider near a corner is just as close to the diagonal cell. You need all eight neighbors.
    lesson: >-
      The nine cells cover every point within 1 km, wherever the rider stands in hers. They cover more than that, so you
      measure the real distances last.
  - question: storage/geohash-at-greenwich
