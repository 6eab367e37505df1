points:
  - One timestamp can't show that two edits were concurrent, so picking the highest can lose one.
  - A vector has a counter for each writer, so it shows which edits a version has seen.
  - A version replaces another only if it's at least as high in every entry.
  - Otherwise they conflict, so I keep both, and my app has to merge them.
say: Vector clocks tell me that two carts conflict. Merging them is my app's job.

takes:
  - id: offline-cart
    scenario: cart-merge?merge=ask
    situation: >-
      A customer edits her cart on her phone and her laptop, and either can make any number of edits offline. Their
      clocks are exact. When they sync, you compare the carts' stamps, and keep one cart or both. If you keep both, she
      has to merge them by hand.
    ask: What stamp does each cart carry, and how do you compare them?
    controls:
      Each cart carries:
        The time of its last edit: stamp=wall-clock
        One counter (a Lamport timestamp): stamp=counter
        A counter for each device: stamp=vector
      The sync keeps:
        The cart with the higher stamp or total: replace=higher-total
        One that's at least as high in every number, or else both: replace=none-lower
        Both carts, whenever they differ: replace=never
    require:
      - need: No edit is silently lost.
        cases: [edits=uneven, edits=apart, edits=in-turn]
        always: no_addition_lost and removals_stick
        headline: She added tea on her laptop, and the sync drops it.
        reply: >-
          The phone's {phone_stamp} beat the laptop's {laptop_stamp}, so her tea is gone, and the phone had never seen
          it. {if(stamp = 'wall-clock', 'The clocks were exact, but a later edit may know nothing of an earlier one.',
          '')}{if(stamp = 'counter', 'One counter puts any two carts in order, even if each has an edit that the other
          lacks.', '')}{if(stamp != 'wall-clock' and stamp != 'counter', 'The vectors showed that each cart was ahead in
          one entry, and adding them up threw that away.', '')}
      - need: She only merges if each cart has an edit the other lacks.
        cases: [edits=in-turn]
        always: no_false_conflict
        headline: She has to merge her cart with its own older version.
        reply: >-
          Her phone got the laptop's cart and then edited it, so the laptop's is only out of date. You still made her
          merge them, and you'll do that after every edit.
    lesson: >-
      A counter for each device shows which edits a cart has seen. A cart that's behind in no entry includes the other,
      and can replace it. If each is ahead somewhere, they conflict, and someone has to merge them.
    harder:
      scenario: cart-merge?merge=ask&edits=in-turn&fast-clock=on
      situation: >-
        A customer edits her cart on a phone and a laptop, one at a time, and always starts from the latest cart. Old
        copies can turn up when the devices sync. The sync compares the carts' stamps, and keeps one cart, or both for
        her to merge by hand. A stamp has room for only one number, and a device's clock can be minutes off.
      ask: What stamp does each cart carry, and what does the sync keep?
      controls:
        Each cart carries:
          The time of its last edit: stamp=wall-clock
          One counter (a Lamport timestamp): stamp=counter
        The sync keeps:
          The cart with the higher stamp: replace=higher-total
          Both carts, whenever they differ: replace=never
      require:
        - need: No edit is silently lost.
          always: no_addition_lost and removals_stick
          headline: She removed the eggs, and an older cart brings them back.
          reply: >-
            The laptop's clock is five minutes fast, so its older cart says {laptop_stamp}, and beats the phone's
            {phone_stamp}. A time doesn't follow the order of the edits unless the clocks agree.
        - need: She only merges if each cart has an edit the other lacks.
          always: no_false_conflict
          headline: She has to merge her cart with its own older version.
          reply: Every edit builds on the last one, so there are no conflicts, and you made her merge anyway.
      lesson: >-
        If every edit has seen the one before it, one counter puts them in order, whatever the clocks say. You only need
        a vector when edits can be concurrent.

  - id: shared-list
    scenario: cart-merge?stamp=vector
    slots: { store: list }
    situation: >-
      A shopping list syncs between a phone and a laptop, which both work offline. Each copy carries a vector: (2, 0)
      has two edits from the phone, and none from the laptop. People add and remove items, and a copy holds only its
      current items.
    ask: When does one copy replace the other, and what happens otherwise?
    controls:
      A copy replaces another if its vector:
        Has a higher total: replace=higher-total
        Is at least as high in every entry: replace=none-lower
        Is higher in every entry: replace=all-higher
      Otherwise, the app:
        Shows both, and the user merges them: merge=ask
        Keeps the copy that was edited last: merge=lww-phone
        Keeps every item that's in either: merge=union
    require:
      - need: No added item is lost.
        cases: [edits=uneven, edits=apart, edits=in-turn]
        always: no_addition_lost
        headline: The laptop added tea, and the sync drops it.
        reply: >-
          The phone had {phone_stamp} and the laptop {laptop_stamp}, so each had an edit that the other had never seen.
          {if(replace = 'higher-total', 'A higher total only means more edits, and the tea was not one of them.', 'Your
          vectors caught that conflict, and then you picked a winner anyway, so the tea is gone.')}
      - need: No removed item comes back.
        cases: [edits=uneven, edits=apart, edits=in-turn]
        always: removals_stick
        headline: The phone removed the eggs, and they're back.
        reply: >-
          The vectors found the conflict, but they don't say how to merge it. A union can't tell "removed here" from
          "added there", so the eggs are back.
      - need: No one merges a copy that's only out of date.
        cases: [edits=in-turn]
        always: no_false_conflict
        headline: The user has to merge the list with its own older version.
        reply: >-
          The phone's {phone_stamp} already includes the laptop's {laptop_stamp}, and you called it a conflict. An equal
          entry means that both have seen the same edits from that device.
    lesson: >-
      A vector that's at least as high in every entry has seen all of the other's edits, so nothing is lost by replacing
      it. Otherwise, the copies conflict: vectors detect that, but your app or its user has to merge them.
    harder:
      situation: >-
        A shopping list syncs between a phone and a laptop, and people add and remove items on both while offline. Each
        copy carries a vector, which counts each device's edits. The app has to merge conflicting copies without asking
        anyone, and you can store extra data with each item. A teammate wants to drop the vectors, and keep one version
        number for the list.
      ask: When does one copy replace the other, and what happens otherwise?
      controls:
        A copy replaces another if:
          Its vector is at least as high in every entry: stamp=vector
          Its version number is higher: stamp=counter
        Otherwise, the app:
          Keeps the copy that was edited last: merge=lww-phone
          Keeps every item that's in either: merge=union
          Applies each side's additions and removals: merge=or-set
      require:
        - need: No added item is lost.
          cases: [edits=uneven, edits=apart, edits=in-turn]
          always: no_addition_lost
          headline: The laptop added tea, and the sync drops it.
          reply: >-
            {if(stamp = 'counter', 'The phone made two edits and the laptop one, so v2 replaced v1, and your merge never
            ran. One number hides the conflict.', '')}{if(stamp != 'counter', 'The vectors caught the conflict, and then
            you picked a winner anyway, so the tea is gone.', '')}
        - need: No removed item comes back.
          cases: [edits=uneven, edits=apart, edits=in-turn]
          always: removals_stick
          headline: The phone removed the eggs, and they're back.
          reply: The laptop's copy still had the eggs, and a union can't tell that from adding them.
      lesson: >-
        Detecting a conflict and resolving it are separate jobs. The vector decides whether to merge, and the merge has
        to know what each side added and removed.
