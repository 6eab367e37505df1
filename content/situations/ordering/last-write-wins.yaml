points:
  - Every replica keeps the write with the largest timestamp, and silently drops the other.
  - Clocks differ, so the largest timestamp isn't always the latest write.
  - Even with perfect clocks, one of two concurrent writes to a value is lost.
say: Last write wins converges, but it drops writes. I use it when only the latest value matters.

takes:
  - id: fix-the-clocks
    scenario: cart-merge?merge=or-set&edits=uneven
    situation: >-
      Customers edit their carts on a phone and a laptop, sometimes both offline. The sync keeps the cart with the later
      timestamp, and items go missing. You find a laptop whose clock is five minutes fast, and a teammate wants to fix
      the clocks.
    ask: What do you change?
    controls:
      The clocks: { Leave them: fast-clock=on, Make them exact: fast-clock=off }
      The sync:
        Keeps the later timestamp: stamp=wall-clock
        Merges each side's additions and removals: stamp=none
        Keeps the higher version number: stamp=counter
    require:
      - need: No added item is lost.
        always: no_addition_lost
        headline: >-
          {if(winner = 'laptop', 'The older cart wins, and the jam is gone.', 'One cart replaces the other, and the tea
          is gone.')}
        reply: >-
          {if(stamp = 'counter', 'No clock was involved, but v2 replaced v1 without ever having seen the tea. That is
          still one winner for two concurrent changes.', '')}{if(stamp != 'counter' and fast_clock = 'on', 'The laptop
          edited first, but its fast clock gave it the larger timestamp, so the newer cart was dropped.', '')}{if(stamp
          != 'counter' and fast_clock != 'on', 'The clocks were exact, and the later cart won. It had never seen the
          tea, so the tea is gone anyway.', '')}
    lesson: >-
      Clock skew only changes which write is dropped. Even with exact clocks, last write wins drops one of two
      concurrent changes, so data that adds up needs a merge.
    harder:
      scenario: lww-skew?skew=5&delay=3
      situation: >-
        Two servers store a customer's delivery address, and keep the write with the largest timestamp. Only the latest
        address matters. She saves it through server A, and corrects it 3 seconds later through server B, before the
        servers have synced. A's clock is 5 seconds fast.
      ask: How do you stamp the writes, and what does her app send to B?
      controls:
        Timestamps come from:
          The server's wall clock alone: stamp=wall-clock
          A hybrid clock, which passes any stamp it has seen: stamp=hybrid
        Her app sends B:
          The address and the first write's stamp: heard=on
          Only the address: heard=off
      require:
        - need: Her correction wins.
          always: later_survives
          headline: Her correction has the smaller timestamp, and is dropped.
          reply: >-
            A's fast clock gave the old address the larger timestamp, so both servers keep it. {if(stamp = 'hybrid', 'A
            hybrid clock only gets ahead of stamps that it has seen, and B had seen none.', 'A wall clock ignores what
            came before.')}
      lesson: >-
        Last write wins is fine when only the latest value matters, as long as a write that follows another gets a
        larger stamp. A hybrid clock gives it one, if it has seen the first.

  - id: ticket-status
    scenario: lww-skew
    situation: >-
      Two bots set a ticket's status through different servers, sometimes only milliseconds apart, and only the latest
      status matters. The servers keep the write with the largest stamp, and may not have heard from each other in
      between. Server A's clock is 5 seconds fast. A write can afford a round trip to another server.
    ask: How do you make sure that the later status wins?
    controls:
      Each write is stamped by:
        Its server's wall clock: stamp=wall-clock
        One server that owns the ticket: stamp=one-owner
        Its server's hybrid logical clock: stamp=hybrid
      The clocks: { Leave them: skew=5, Sync them to within 50 ms: skew=0.05 }
    require:
      - need: The later write always survives.
        cases: [delay=3, delay=0.02]
        always: later_survives
        headline: B's write comes later, and is silently dropped.
        reply: >-
          {if(skew > 1, 'B wrote 3 seconds after A, but A was 5 seconds fast', 'B wrote 20 ms after A, but A was still
          50 ms fast')}, so the older write had the larger stamp. {if(stamp = 'hybrid', 'A hybrid clock only helps once
          B has heard from A.', 'Better clocks shrink that window, but never close it.')}
    lesson: >-
      Clocks differ, so the largest timestamp isn't always the latest write. One owner that numbers the writes fixes the
      order, for a round trip. The earlier write is still dropped, which is fine for a status.
    harder:
      scenario: multi-leader
      slots: { value-a: note A, value-b: note B }
      situation: >-
        Support agents in two regions add notes to a ticket, and all of its notes are stored as one value. Each region
        confirms a write on its own, and then sends it to the other. The clocks are exact. Two agents, one in each
        region, add a note at the same moment.
      ask: What does a region do when the other's write arrives?
      controls:
        It:
          Keeps the later timestamp: policy=lww
          Keeps both values, and combines them: policy=merge
          Applies whatever arrives: policy=last-arrival
      require:
        - need: No confirmed note is lost.
          always: no_silent_loss
          headline: Both agents saw "saved", and a note is gone.
          reply: >-
            {if(policy = 'lww', 'The clocks were exact, and the later write won. Its author had never seen the other
            note, so that note is gone.', '')}{if(policy != 'lww', 'The writes crossed, so each region overwrote its own
            note, and now they disagree.', '')}
      lesson: Even with exact clocks, one of two concurrent writes loses. If both matter, you have to merge them.
