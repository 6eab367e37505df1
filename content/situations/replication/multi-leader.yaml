points:
  - Each leader confirms a write on its own, so writes are fast and survive a broken link.
  - Two leaders can accept conflicting writes before either hears from the other.
  - I either give each record one home that decides, or need a rule that resolves conflicts.
say: Writes are local and fast, but they conflict if two regions change the same record within the replication lag.

takes:
  - id: shared-list
    scenario: multi-leader?rate=1
    slots: { value-a: Ana's list, value-b: Ben's list }
    names: { Client A: Ana, Client B: Ben }
    situation: >-
      A shared shopping list is stored as one record, with a leader in West and one in East. Ana in West and Ben in
      East sometimes add an item at the same moment. Changes take 80 ms to cross, or 30 ms on a dedicated link that you
      can afford.
    ask: How do you handle those writes?
    controls:
      When both regions write:
        The latest timestamp wins: policy=lww
        Each applies whatever arrives: policy=last-arrival
        Both merge the two lists: policy=merge
        The list's home region takes both: policy=home-region
      The link:
        Standard, 80 ms: delay=80
        Dedicated, 30 ms: delay=30
    require:
      - need: No saved item vanishes.
        always: no_silent_loss
        headline: >-
          Both see "saved", and {if(west = east, 'the item that Ana added is gone', 'each region loses its own item')}.
        reply: >-
          Each leader confirmed its write before it heard of the other. {if(west = east, 'Last write wins makes the
          regions agree by throwing one list away.', 'Then each applied the other list over its own, so the regions even
          disagree.')}{if(delay = 30, ' A faster link makes that rarer, but never impossible.', '')}
      - need: Adding an item never waits for the other region.
        always: wait = 0
        headline: A write from East waits {wait} ms for West.
        reply: >-
          West takes the writes in order, so Ben's list can build on Ana's. But every write from East now takes a
          {wait} ms round trip, and fails if the link does. That's a single leader for this list.
    lesson: >-
      If both regions confirm writes on their own, conflicts will happen at any delay. Added items can be merged, so
      both regions end up with both.
    harder:
      slots: { value-a: Ana, value-b: Ben }
      names: { Client A: Ana, Client B: Ben }
      situation: >-
        A shared shopping list has a leader in West and one in East, and changes take 80 ms to cross. One field names
        the list's only shopper. Anyone can take over, but has to be told whom they replaced. Ana in West and Ben in
        East may try at the same moment. Taking over is rare, and may take up to 200 ms.
      ask: How do you handle writes to the shopper field?
      controls:
        When both regions write:
          The latest timestamp wins: policy=lww&delay=80
          The list's home region takes both: policy=home-region&delay=80
          Both keep the two names: policy=merge&delay=80
      require:
        - need: Two people never take over unaware of each other.
          always: conflict_share = 0
          headline: Ana and Ben each think that they're the only shopper.
          reply: >-
            Both leaders said yes before either had heard from the other. {if(policy = 'merge', 'Keeping both names',
            'Picking a winner')} afterward can't take back what you told them.
      lesson: >-
        If the answer depends on what the other region did, one place has to decide before you confirm. Choose that for
        each kind of data, not for the whole database.

  - id: meeting-rooms
    scenario: multi-leader?rate=0.1
    slots: { value-a: Ana, value-b: Ben }
    situation: >-
      Your room booking service runs in West, and you're adding a second region with its own leader. Each slot is one
      record, and people in either region can book it, or knowingly take it over. You can put the new region 20, 40, or
      70 ms away, one way.
    ask: Where does the region go, and how do you handle a slot's writes?
    controls:
      A slot's writes:
        Stay local, and the latest wins: policy=lww
        Go to its home region: policy=home-region
        Stay local, and are merged: policy=merge
      The new region is:
        20 ms away: delay=20
        40 ms away: delay=40
        70 ms away: delay=70
    require:
      - need: Two people never book a slot unaware of each other.
        always: conflict_share = 0
        headline: Ana and Ben are both told that the room is theirs.
        reply: >-
          Each leader confirmed a booking within the {delay} ms before it heard of the other. {if(policy = 'merge', 'A
          merge keeps both, but you only have one room.', 'The regions agree later, but Ana still has her
          confirmation.')}
      - need: A booking waits at most 50 ms for another region.
        always: wait <= 50
        headline: A booking from East waits {wait} ms for West.
        reply: >-
          Nothing conflicts, but a booking has to reach the slot's home, and the answer has to come back. That's twice
          {delay} ms.
    lesson: >-
      Two bookings can't be merged, so each slot needs one region that decides. Writers elsewhere pay a round trip, and
      can't book it while the link is down.
    harder:
      scenario: multi-leader?rate=0.1&delay=20
      slots: { value-a: busy, value-b: away }
      situation: >-
        Your app has a leader in West and one in East, and changes take 20 ms to cross. Each user has a status, such as
        "busy" or "away". Her laptop and her phone can set it at the same moment, in different regions. If two changes
        cross, either one will do.
      ask: How do you handle writes to a user's status?
      controls:
        A status's writes:
          Go to its home region: policy=home-region
          Stay local, and the latest timestamp wins: policy=lww
          Stay local, and each region applies what arrives: policy=last-arrival
      require:
        - need: Both regions end up with the same status.
          always: west = east
          headline: West shows "away", and East shows "busy".
          reply: >-
            The two changes crossed, and each overwrote the other. Without a rule that picks the same winner everywhere,
            the regions stay different.
        - need: A change never waits for the other region.
          always: wait = 0
          headline: A change from East waits {wait} ms for West.
          reply: You pay a round trip, and fail when the link does, to prevent a conflict that no one minds.
      lesson: >-
        Last write wins is right when losing one of two concurrent writes is harmless. Every region picks the same
        winner, and none has to wait.
