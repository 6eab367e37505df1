points:
  - I say exactly what the lock, condition variable, or semaphore guarantees, and what it doesn't.
  - Another thread can get in as soon as one releases its lock or permit.
  - I enforce the rule that I actually need, such as rechecking the state or limiting the rate.
say: I check and wait under the same lock, in a loop. A wake-up only tells me to look again.

takes:
  - question: concurrency/woken-with-nothing-to-do
    answer: >-
      I'd check the list in a while loop. Waiting releases the lock, and a notified worker has to compete to get it
      back. Another worker can get in first and take the job, so a wake-up only tells me to look again. With the loop, I
      check under the lock, and only pop when there's a job. Using notify_all makes it worse, because it wakes more
      workers for one job. A thread-safe list doesn't help, since it can be empty, too. The loop costs just one more
      check for each wake-up.
  - question: concurrency/semaphore-for-a-quota
    answer: >-
      The partner gets about 200 requests a second. A semaphore limits how many calls are in flight, not how many start
      each second. A permit comes back after 50 ms, so it covers 20 calls a second, and there are 10 permits. It would
      only be 10 a second if each call took a whole second, and the faster the partner answers, the more we send. For
      this quota, I'd use a rate limiter, such as a token bucket. The cost is that our threads spend most of their time
      waiting for a token.
