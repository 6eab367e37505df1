points:
  - The server processes the prompt first (prefill), and then generates one token at a time (decode).
  - Requests share a GPU in batches, so one long prompt can slow down the others.
  - The work depends on tokens, so I limit and schedule by tokens, not by requests.
say: I admit by tokens, because one request can be more work than 16 others.

takes:
  - question: ai/streams-that-freeze
  - question: ai/sixty-requests-a-minute
