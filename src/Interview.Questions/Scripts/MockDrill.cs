using System.Collections.Immutable;

namespace Interview.Questions.Scripts;

/// <summary>The script for a drill: when it applies, its expected answer, and its narration.</summary>
public sealed record MockDrill
{
    /// <summary>The scenario and its settings, without any fix. Empty if the drill is plain text.</summary>
    public string Run { get; init; } = "";

    /// <summary>The index of the deep dive that asks about the same failure, if any.</summary>
    public int? Dive { get; init; }

    /// <summary>The index, among the design's points, of one whose answer gives this drill away, if any.</summary>
    public int? Point { get; init; }

    /// <summary>The components of which a design must mention one, or none if it always applies.</summary>
    public Phrases Needs { get; init; } = Phrases.None;

    /// <summary>The phrases that identify the cause.</summary>
    public Phrases Cause { get; init; } = Phrases.None;

    /// <summary>The right and wrong fixes that the candidate chooses from, the mock's own first.</summary>
    public ImmutableArray<FixOption> Options { get; init; } = [];

    /// <summary>The phrases that identify the cost of a fix.</summary>
    public Phrases Price { get; init; } = Phrases.None;

    /// <summary>How a strong candidate states the cause, if the file says.</summary>
    public string? ModelCause { get; init; }

    /// <summary>How a strong candidate states the price, if the file says.</summary>
    public string? ModelPrice { get; init; }

    /// <summary>The prediction, followed by its variants for later rounds. Empty if the script has none.</summary>
    public ImmutableArray<DrillPrediction> Predictions { get; init; } = [];

    public ImmutableArray<RunClaim> Claims { get; init; } = [];

    /// <summary>The mock's own words for the scenario's slots, by name.</summary>
    public IReadOnlyDictionary<string, string> Slots { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The line of <c>slots</c> in the script, or null if the key is absent.</summary>
    public int? SlotsLine { get; init; }

    /// <summary>Explains the answer to one of <see cref="Predictions"/>.</summary>
    public string GetReason(int variant)
    {
        // A variant can end differently, and then the drill's cause wouldn't fit.
        var cause = variant == 0 ? ModelCause : null;
        return $"{cause} {Predictions[variant].Why}".Trim();
    }
}

/// <summary>A fix that a candidate can choose.</summary>
/// <param name="Text">The fix.</param>
/// <param name="Holds">Whether it works. If it has a run, lint proves this.</param>
/// <param name="Why">The explanation.</param>
/// <param name="Run">The scenario with the fix, such as <c>hot-key?k=10</c>, or null if it can't be simulated.</param>
public sealed record FixOption(string Text, bool Holds, string Why, string? Run);

/// <summary>What a script says about a run, for lint to prove.</summary>
/// <param name="Line">The line in the script.</param>
/// <param name="Run">The scenario and its settings.</param>
/// <param name="Facts">Figures of the run, such as <c>oversold=0</c>, if any.</param>
/// <param name="Holds">The outcome, if the script states one.</param>
public sealed record RunClaim(int Line, string Run, string? Facts, bool? Holds = null);

/// <summary>A part of a good answer to a drill.</summary>
public enum DrillPart
{
    /// <summary>Why it happens.</summary>
    Cause,

    /// <summary>The fix.</summary>
    Fix,

    /// <summary>The cost of the fix.</summary>
    Price,
}
