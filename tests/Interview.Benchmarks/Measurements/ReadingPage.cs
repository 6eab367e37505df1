using System.Collections.Immutable;

namespace Interview.Benchmarks.Measurements;

/// <summary>A read-only page.</summary>
internal sealed record ReadingPage(string Name, string Path)
{
    /// <summary>One of each kind.</summary>
    public static ImmutableArray<ReadingPage> All { get; } =
    [
        new("home", "/"),
        new("question", "/questions/replication/quorum-overlap"),
        new("practice", "/practice"),
        new("quiz, before it starts", "/quiz/distributed-systems-30"),
        new("scenarios", "/scenarios"),
        new("scenario", "/scenarios/quorum"),
        new("guides", "/guides"),
        new("longest guide", "/guides/ai/serving"),
        new("worked design", "/designs/rate-limiter"),
        new("glossary", "/glossary"),
        new("documentation", "/docs/practice"),
    ];
}
