namespace Interview.Mocks.Tests;

/// <summary>Sample candidate notes, and the rubric points that they clearly cover.</summary>
internal static class CandidateNotes
{
    public static TheoryData<string, string, string[]> All => new()
    {
        {
            "chat",
            """
            Groups up to 1,000 people, most chats are one-to-one.
            A lost message is worse than a duplicate. Messages in a group must come in the same order for everybody.

            10B messages/day = ~115k messages/s, x4 at peak
            100M open connections, 50k per gateway => 2,000 gateways

            send: gateway -> owner of the conversation -> log on 3 replicas
            We reply "sent" once the message is durable on two of them.
            phone reconnects: sends the last number it has, catches up from there
            store each message once per conversation, no queue per device
            typing + online status: only in memory
            push notification just wakes the phone

            Hot groups: split old history into blocks, cache the newest page.
            Dedupe retries by client message id.
            """,
            [
                "Gets about 116,000 messages a second.",
                "Says \"sent\" only when the message is durable.",
                "Lets a phone catch up from its last number.",
                "Stores a message once, not once per device.",
                "Counts connections and deliveries, not just messages.",
                "Keeps \"typing\" out of the database.",
                "Keeps a huge group from becoming a hot partition.",
            ]
        },
        {
            "url-shortener",
            """
            6M new links a day = 70 writes/s, 360M clicks = 4.2k reads/s. Reads win 60:1.
            Custom aliases? Yes, so the key must be unique in one table.
            Can we delete one? Yes, within a minute.

            code -> long URL is a single lookup by primary key
            cache in front, TTL 60 s, so a deleted link is gone from caches after a minute
            clicks go to a queue, counted off the request path, batches every 10 s

            codes: 7 chars base62
            Option A: counter ranges per server, no collisions but guessable
            Option B: random codes, not guessable, rare collisions -> insert again
            Go with B, the unique key resolves the conflict.
            302 so that we see every click.
            """,
            [
                "Asks about custom aliases.",
                "Gets about 70 writes and 4,200 reads a second.",
                "Counts clicks off the request path.",
                "Says how a deleted link leaves the caches.",
                "Lets a unique key resolve conflicts.",
                "Asks whether links can change or be taken down.",
                "Makes a redirect one lookup by key.",
                "Compares two ways to generate codes on collisions and guessability.",
            ]
        },
        {
            "rate-limiter",
            """
            How exact? A few percent over is fine. Short bursts are OK up to the limit.
            20k requests/s over 20 nodes = 1,000 checks per second per node
            counter per key: 100 bytes x 1M keys = 100 MB, so all counters fit in the memory of one Redis

            gateway checks the counter before it forwards the request
            over the limit: 429 + Retry-After header
            timeout for the check 5 ms, then let it through

            Fixed window lets 200 through at the turn of the minute.
            Sliding window counter is close enough, token bucket allows bursts.
            increment and compare atomically, in Lua
            If Redis dies: fail open, except login.
            """,
            [
                "Gets 1,000 checks a second per node.",
                "Shows that all counters fit in memory.",
                "Checks before forwarding the request.",
                "Answers 429 with a time to retry.",
                "Asks how exact the limit must be.",
                "Sets a short timeout for the check.",
                "Compares two algorithms at the turn of a minute.",
                "Counts in one atomic step.",
                "Decides per endpoint what happens without the store.",
            ]
        },
        {
            "payments",
            """
            5M orders/day, about 60 orders a second, that's not a lot for one database
            Charge the card when the order ships? No, right away.

            Saga: reserve stock -> authorize card -> create order -> capture -> email
            order of steps: what can't be undone goes last, so email at the end
            Each step has an undo: release stock, void the authorization. Undo steps are repeatable.
            second tap: same idempotency key, so it's harmless
            timeout from the provider = unknown, not failed. Ask them for the status with the same key.
            customer sees "we're confirming your payment"

            double-entry ledger, append-only, has to balance
            nightly job reconciles our ledger with the provider's report
            """,
            [
                "Gets about 58 orders a second, and sees that it's not a lot.",
                "Makes a second tap harmless.",
                "Puts steps that can't be undone last.",
                "Treats a timeout as unknown, not as failed.",
                "Makes the undo steps repeatable.",
                "Keeps an append-only ledger that balances.",
                "Reconciles with the provider.",
                "Asks when the money is taken.",
                "Says what the customer sees meanwhile.",
            ]
        },
        {
            "chat",
            """
            WebSocket gateways behind a load balancer, phones reconnect when a server goes down.
            Messages go to Kafka, then a consumer writes them to Cassandra. One row per message.
            Each device polls for new messages every second if the socket is gone.
            Typing events go the same way, so every device sees them.
            Cache the last messages in Redis. Group members are in Postgres.
            Sort by the time on the phone. 200M people, so maybe 50 servers?
            For huge groups we add more partitions. Encryption: TLS.
            If a message fails we show an error, and the user can send it again.
            Push notifications through Apple and Google.
            Photos in S3, with a CDN in front.
            """,
            []
        },
        {
            "news-feed",
            """
            50M people x 10 loads = 500M a day = 5.8k feed loads/s. Writes are far fewer.
            Followers: median 200, largest 40M.

            Fan-out on write: save the post first, then a worker fans it out to the followers' lists
            lists only keep post IDs, 500 per user, in Redis. The posts come from a cache.
            a lost list can be rebuilt from the posts of the people you follow

            Celebrities: no fan-out, merge their posts when the feed is read
            deletes: the ID stays in the lists, we check for deleted posts and blocks on read
            Page by cursor.
            """,
            [
                "Gets about 5,800 feed loads a second.",
                "Saves the post before fanning it out.",
                "Keeps IDs in the lists, not posts.",
                "Can rebuild a lost list.",
                "Checks deletes and blocks when the feed is read.",
                "Treats huge accounts differently.",
                "Keeps pages stable.",
            ]
        },
    };
}
