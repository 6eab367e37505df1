using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>An entry of the ranking of topics by how often interviews ask about them.</summary>
/// <param name="Topic">The topic's slug.</param>
/// <param name="Sources">How many public sources report a question about it.</param>
/// <param name="Rounds">The rounds whose plans teach it before other topics.</param>
/// <param name="IsBasic">Whether the plans of its rounds start with it.</param>
public sealed record RankedTopic(string Topic, int Sources, ImmutableArray<RoundKind> Rounds, bool IsBasic)
{
    /// <summary>The slugs of the topics that it builds on, which plans teach first.</summary>
    public ImmutableArray<string> Prerequisites { get; init; } = [];
}

/// <summary>The kinds of interview round that a plan prepares for. The names are stored.</summary>
public enum RoundKind
{
    Design,
    Distributed,
    Concurrency,
}
