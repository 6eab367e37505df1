namespace Interview.Questions.Tests;

/// <summary>A small exercise, and code for each verdict.</summary>
public static class CodeSamples
{
    public const string Id = "code/counter";

    public const string Start = """
        class Counter:
            def add(self):
                pass

        """;

    public const string Holds = """
        import threading

        class Counter:
            def __init__(self):
                self.n = 0
                self.guard = threading.Lock()

            def add(self):
                with self.guard:
                    self.n += 1

        """;

    public const string Broken = """
        class Counter:
            def __init__(self):
                self.n = 0

            def add(self):
                self.n += 1

        """;

    public const string Stuck = """
        import threading

        class Counter:
            def __init__(self):
                self.n = 0
                self.guard = threading.Lock()

            def add(self):
                self.guard.acquire()
                self.n += 1

        """;

    public const string Refused = "class Counter\n    pass\n";

    /// <summary>Code that exceeds the judge's memory limit.</summary>
    public const string Unknown = "text = 'a' * 10**10\n";

    public const string Exercise = $"""
        ---
        id: {Id}
        title: Count from two threads
        kind: code
        topic: replication/quorum
        level: 2
        minutes: 10
        without: [queue.Queue]
        sources: [gifford-1979]
        ---

        Write a counter whose `n` misses no call of `add`.

        ## Start

        ```python
        {Start}```

        ## Check

        ```python
        from threading import Thread

        def check():
            {Quotes}Two threads add once each.{Quotes}
            secret_counter = Counter()
            threads = [Thread(target=secret_counter.add, name=name) for name in ("Ann", "Bob")]
            for thread in threads:
                thread.start()
            for thread in threads:
                thread.join()
            assert secret_counter.n == 2, "An update was lost."
        ```

        ## Solution

        ```python
        {Holds}```

        The lock makes one step of the read and the write.

        ## Mistakes

        ### No lock at all

        verdict: broken

        ```python
        {Broken}```

        Both threads read 0.

        ## Hints

        - How many steps is `+=`?

        ## Say

        "I guard the read and the write with one lock."

        **Follow-up: what if the lock is hot?** "I keep a counter for each thread."

        """;

    private const string Quotes = "\"\"\"";
}
