using System.Collections.Immutable;

namespace Interview.Data.Teams.Updates;

/// <summary>A question's text after a comparable update.</summary>
/// <param name="OriginalHash">The hash of the question's text in the test's original version.</param>
internal sealed record UpdatedText(string Question, string Hash, string OriginalHash)
{
    /// <summary>Up to format 8, the hash of the original or corrected text that this one rewords.</summary>
    public string? GradingHash { get; init; }

    /// <summary>Up to format 8, the index in this text of each option or other part of the original.</summary>
    public ImmutableArray<int> Places { get; init; } = [];

    /// <summary>False if release 1.2.0 paired the parts, which could be a guess, until startup checks them.</summary>
    public bool IsVerified { get; init; }
}
