points:
  - Two changes conflict if neither knew about the other.
  - Picking one winner silently drops the other change.
  - "So I keep both, and merge them: by a rule that knows what each side changed, or by asking the user."
say: Version vectors only detect a conflict. To resolve it, I need a rule that gives the same result everywhere.

takes:
  - id: cart-sync
    scenario: cart-merge
    situation: >-
      A customer's phone and laptop each keep a copy of her cart. Offline, either can add and remove any number of
      items. When they sync, both have to end up with the same cart, without asking her. You can store extra data with
      each item.
    ask: How does the sync decide what's in the cart?
    controls:
      First, it drops:
        The cart with the older timestamp: stamp=wall-clock
        The cart with the lower version number: stamp=counter
        Neither cart: stamp=none
      If two carts are left, it:
        Keeps every item that's in either: merge=union
        Applies each side's additions and removals: merge=or-set
        Keeps the phone's: merge=lww-phone
    require:
      - need: No added item is lost.
        cases: [edits=uneven, edits=apart]
        always: no_addition_lost
        headline: She added tea on her laptop, and the sync drops it.
        reply: >-
          The phone's cart won{if(stamp = 'none', '', if(stamp = 'counter', ' with its higher version number', ' with
          its later timestamp'))}, but it had never seen the tea. Any rule that picks one whole cart drops the other's
          changes.
      - need: No removed item comes back.
        cases: [edits=uneven, edits=apart]
        always: removals_stick
        headline: She removed the eggs, and they're back.
        reply: The laptop's cart still had the eggs, and a union can't tell "removed here" from "added there".
    lesson: >-
      Neither cart knew of the other's changes, so neither can replace it. A merge that knows what each side added and
      removed, such as an OR-set, keeps both, and gives the same cart on either device.
    harder:
      scenario: counter-merge
      situation: >-
        Each product in your store has a like count, which is kept on two replicas. Both replicas take likes while they
        can't reach each other. Afterward, they send each other their state, and the same message can arrive twice.
      ask: How do the replicas merge their counts?
      controls:
        Each replica:
          Keeps the total that was written last: merge=lww
          Keeps a count per replica, and the higher of each: merge=pn-counter
          Adds the other's total to its own: merge=add-states
      require:
        - need: No like is lost, and none counts twice.
          cases: [repeats=2, repeats=1]
          always: holds
          headline: >-
            {if(merge = 'lww', 'The merge drops the likes that one replica took.', 'The merge counts the same likes
            again.')}
          reply: >-
            {if(merge = 'lww', 'Both totals had likes that the other lacked, and you kept only one of them.', 'Each
            total includes likes that the other already has, and every repeated message adds them again.')}
      lesson: >-
        The merge has to fit the data. With a count per replica, taking the higher of each gives the same sum in any
        order, however often a message arrives.

  - id: packing-list
    scenario: cart-merge
    slots: { store: order }
    situation: >-
      A chef edits tomorrow's grocery order on a phone and a laptop, often offline, and several times in a row. Only she
      knows which changes belong together, so you can't merge them automatically. She'll resolve a real conflict, but
      she won't put up with false alarms.
    ask: How do you find a conflict, and what do you do with it?
    controls:
      Two copies conflict if:
        They have the same version number: stamp=counter
        Each has an edit that the other hasn't seen: stamp=vector
        Their contents differ: stamp=none
      Then the app:
        Keeps both, and asks her: merge=ask
        Keeps the one that was edited last: merge=lww-phone
    require:
      - need: No change is silently lost.
        cases: [edits=uneven, edits=apart, edits=in-turn]
        always: no_addition_lost and removals_stick
        headline: She added tea on her laptop, and the sync drops it.
        reply: >-
          {if(stamp = 'counter', 'The phone made two edits and the laptop one, so the numbers differed, and v2 simply
          replaced v1.', 'You found the conflict, and then picked a winner.')} The phone had never seen the tea, and no
          one told her that it's gone.
      - need: She isn't asked about a copy that's only out of date.
        cases: [edits=in-turn]
        always: no_false_conflict
        headline: She has to merge the order with its own older version.
        reply: >-
          The phone's copy was made from the laptop's, so of course they differ. That's not a conflict, only one change
          after another.
    lesson: >-
      Two changes conflict only if neither knew about the other, which a version vector can tell. Then picking a winner
      drops a change, so you keep both until someone who understands the data merges them.
    harder:
      scenario: multi-leader
      slots: { value-a: tea, value-b: jam }
      situation: >-
        A restaurant's grocery order is stored in two regions. Each region confirms a write before the other has heard
        of it, and then sends it over. Two cooks change the order at the same moment, one in each region. One adds tea,
        and the other adds jam.
      ask: What does a region do when the other region's write arrives?
      controls:
        The region:
          Applies it, since it arrived last: policy=last-arrival
          Keeps both values for a merge: policy=merge
          Keeps the one with the later timestamp: policy=lww
      require:
        - need: Both regions end up with the same order.
          always: west = east
          headline: The writes cross, and the regions disagree.
          reply: >-
            The writes arrived in opposite orders, so each region now has the other's. A rule that depends on arrival
            gives each replica its own result.
        - need: No confirmed change is silently lost.
          always: no_silent_loss
          headline: Both cooks saw "saved", and the tea is gone.
          reply: The regions agree, but only by dropping a change that the later cook had never seen.
      lesson: >-
        A rule has to give the same result in any order of arrival. The later timestamp does, but only keeping both also
        loses nothing.
