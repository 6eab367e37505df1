points:
  - I turn users and their actions into requests a second and bytes, with round numbers.
  - I size for the peak, not just the average.
  - "I end with what the numbers mean for the design: what's easy, and what's the bottleneck."
say: That's 100 writes a second and 250 Gbit/s out. So let's talk about the CDN.

takes:
  - id: sizing-a-photo-app
    situation: >-
      A photo app has 10 million daily users. Each uploads one photo a day, which adds one database row, and views 100
      photos of 200 KB each. The peak is three times the average.
    ask: Roughly what load do you design for, and which part is hard?
    options:
      - text: 300 uploads a second and 50 Gbit/s out, so serving photos is the hard part.
      - text: 100 uploads a second and 16 Gbit/s out, so serving photos is the hard part.
        reply: Those are the averages. The system has to survive the peak, which is three times that.
      - text: 300 uploads a second and 6 Gbit/s out, so serving photos is the hard part.
        reply: That's 6 gigabytes a second. In bits, it's eight times as much.
      - text: 30,000 uploads a second and 6 Gbit/s out, so the database is the hard part.
        reply: >-
          30,000 a second is the views, and uploads peak at 300. Those views take 6 gigabytes a second, or about 50
          Gbit/s.
    lesson: >-
      A day has about 100,000 seconds, so the peak is 300 uploads and 30,000 views a second. One database takes the
      uploads easily, and 6 GB a second of photos calls for a CDN.
  - question: technique/leaderboard-estimate
