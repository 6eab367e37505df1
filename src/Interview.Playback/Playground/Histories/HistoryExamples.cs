using System.Collections.Immutable;

namespace Interview.Playback.Playground.Histories;

/// <summary>Sample histories, each of a different kind.</summary>
public static class HistoryExamples
{
    public static readonly ImmutableArray<TryExample> All =
    [
        new("overlap", "overlapping reads", """
            {"client": "A", "call": 0, "return": 100, "do": "write", "key": "x", "value": 1}
            {"client": "B", "call": 20, "return": 50, "do": "read", "key": "x", "result": 1}
            {"client": "C", "call": 10, "return": 40, "do": "read", "key": "x", "result": 0}
            {"client": "C", "call": 60, "return": 80, "do": "read", "key": "x", "result": 1}
            """),
        new("new-then-old", "new, then old", """
            {"client": "A", "call": 0, "return": 100, "do": "write", "key": "x", "value": 1}
            {"client": "B", "call": 10, "return": 30, "do": "read", "key": "x", "result": 1}
            {"client": "C", "call": 40, "return": 60, "do": "read", "key": "x", "result": 0}
            """),
        new("iso-times", "get and set, with ISO times", """
            web-1 2026-03-01T09:30:00.100Z..2026-03-01T09:30:00.104Z get price -> null
            admin 2026-03-01T09:30:00.110Z..2026-03-01T09:30:00.125Z set price 40
            admin 2026-03-01T09:30:01.200Z..2026-03-01T09:30:01.215Z set price 45
            web-1 2026-03-01T09:30:01.220Z..2026-03-01T09:30:01.223Z get price -> 45
            web-2 2026-03-01T09:30:01.300Z..2026-03-01T09:30:01.302Z get price -> 40
            """),
        new("two-objects", "two objects", """
            A  0..10 write x 1
            A 20..30 read y -> 0
            B  0..10 write y 1
            B 20..30 read x -> 0
            """),
        new("lost-answer", "a lost response", """
            A  0..   write x 1
            B 10..20 read x -> 0
            B 30..40 read x -> 1
            B 50..60 cas x 1 2 -> yes
            """),
        new("queue", "a queue", """
            A  0..10 enqueue jobs 1
            A 20..30 enqueue jobs 2
            B 40..60 dequeue jobs -> 2
            C 45..70 dequeue jobs -> 1
            """),
        new("queue-overtaken", "a queue that reorders", """
            A  0..10 enqueue jobs 1
            A 20..30 enqueue jobs 2
            B 40..50 dequeue jobs -> 2
            C 60..70 dequeue jobs -> 1
            """),
        new("jepsen", "a Jepsen log", """
            INFO  jepsen.util - 0  :invoke  :write  1
            INFO  jepsen.util - 0  :ok      :write  1
            INFO  jepsen.util - 1  :invoke  :read   nil
            INFO  jepsen.util - 1  :ok      :read   nil
            """),
    ];
}
