points:
  - I say exactly what the lock, condition variable, or semaphore guarantees, and what it doesn't.
  - Another thread can get in as soon as one releases its lock or permit.
  - I enforce the rule that I actually need, such as rechecking the state or limiting the rate.
say: I check and wait under the same lock, in a loop. A wake-up only tells me to look again.

takes:
  - question: concurrency/woken-with-nothing-to-do
  - question: concurrency/semaphore-for-a-quota
