using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>One page on a product or a choice that people search for, from <c>lookups/&lt;slug&gt;.md</c>.</summary>
public sealed class Lookup
{
    internal Lookup()
    {
    }

    /// <summary>The file name without its extension.</summary>
    public required string Slug { get; init; }

    /// <summary>The page title, which is its main search phrase.</summary>
    public required string Title { get; init; }

    /// <summary>Alternative search phrases. May be empty.</summary>
    public required ImmutableArray<string> Also { get; init; }

    /// <summary>The one-based position in lists.</summary>
    public required int Rank { get; init; }

    /// <summary>The introductory paragraph.</summary>
    public required RichText Lead { get; init; }

    /// <summary>The picture or table beside the lead.</summary>
    public required ImmutableArray<DocumentPart> Picture { get; init; }

    /// <summary>Two lists side by side, such as when to use it and when not to.</summary>
    public required ImmutableArray<(string Heading, RichText Text)> Lists { get; init; }

    /// <summary>What interviewers ask next, with the answers.</summary>
    public required ImmutableArray<(string Heading, RichText Text)> FollowUps { get; init; }

    /// <summary>A recommended sentence to say in an interview.</summary>
    public required RichText Say { get; init; }

    /// <summary>A sentence to avoid, and why.</summary>
    public required RichText DontSay { get; init; }

    /// <summary>The ids of questions about it.</summary>
    public required ImmutableArray<string> Questions { get; init; }

    /// <summary>The slugs of scenarios that show it.</summary>
    public required ImmutableArray<string> Scenarios { get; init; }

    /// <summary>The slugs of mock interviews that use it.</summary>
    public required ImmutableArray<string> Designs { get; init; }

    /// <summary>The rounds whose plans schedule it.</summary>
    public ImmutableArray<RoundKind> Rounds { get; init; } = [];

    /// <summary>The supporting citations. There is at least one.</summary>
    public required ImmutableArray<Citation> Sources { get; init; }
}
