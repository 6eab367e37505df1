using System.Collections.Immutable;

namespace Interview.Data.Upgrades;

/// <summary>A question's text after an update, as formats 7 and 8 stored it.</summary>
internal sealed record Format8Text(string Question, string Hash, string OriginalHash)
{
    /// <summary>The hash of the original or corrected text that this one rewords. Later formats have none.</summary>
    public string? GradingHash { get; init; }

    /// <summary>The index in this text of each option or other part of the original.</summary>
    public ImmutableArray<int> Places { get; init; } = [];

    /// <summary>False if release 1.2.0 paired the parts, which could be a guess.</summary>
    public bool IsVerified { get; init; }
}
