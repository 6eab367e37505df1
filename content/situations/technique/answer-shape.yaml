points:
  - The requirements and my estimates decide what goes into the design.
  - I sketch the whole design before I go deep on any part.
  - I save time for the part that's most likely to break, and for failures.
say: I'll clarify the scope, estimate the load, sketch the whole design, go deep, and then walk through failures.

takes:
  - id: forty-five-minutes-for-a-photo-app
    situation: >-
      The interviewer says, "Design a photo-sharing app," and waits. You have 45 minutes. You've built an image pipeline
      at work, and know it in detail.
    ask: How do you spend the time?
    options:
      - text: Scope and numbers, a simple end-to-end sketch, then the riskiest part and failures.
      - text: Requirements and estimates, then each part in full depth, one after another.
        reply: You'll run out of time with half a design. Get every action working before you improve any.
      - text: A full sketch right away, then the image pipeline in depth, since I know it best.
        reply: >-
          Without requirements or numbers, your boxes have no reasons. And what you know best may not be what breaks.
      - text: Requirements and estimates, then a detailed sketch, with failures if time is left.
        reply: There won't be time left unless you save it. The deep dive and the failures say the most about you.
    lesson: >-
      The requirements and the numbers give the design its reasons. A simple, complete sketch leaves time for the part
      that's most likely to break.
  - question: technique/half-a-design-at-minute-19
