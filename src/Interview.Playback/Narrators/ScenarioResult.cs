namespace Interview.Playback.Narrators;

/// <summary>What a scenario's widget says about one set of settings.</summary>
/// <remarks>
/// In the sentence and the formula, <c>[w|text]</c> gives text the color of the control for the setting <c>w</c>, and
/// <c>[1|text]</c> gives it the picture's hue 1. A main control's hue is its position, from 0.
/// </remarks>
/// <param name="Outcome">Decides the color of the stage and of the tracks.</param>
/// <param name="Sentence">A full sentence. It says "always" or "never" only if a search or formula proved it.</param>
/// <param name="Formula">The formula with the current numbers, or else the reason in a few words.</param>
/// <param name="Figures">Up to three key numbers.</param>
public sealed record ScenarioResult(
    DesignOutcome Outcome, string Sentence, string Formula, params IReadOnlyList<KeyFigure> Figures)
{
    /// <summary>A line below the picture that says how to use it.</summary>
    public string Hint { get; init; } = "";

    /// <summary>The time at which the picture shows the result best. Defaults to its end.</summary>
    public double? Time { get; init; }

    /// <summary>What's selected in the picture, in canonical form. It's kept in the URL as <c>selected</c>.</summary>
    public string Selection { get; init; } = "";

    /// <summary>The changes that a tap on the picture can make, as queries. Their results are prefetched.</summary>
    public IReadOnlyList<string> Taps { get; init; } = [];

    /// <summary>The time from which the picture replays after a tap, or null to show the result at once.</summary>
    public double? ReplayFrom { get; init; }

    /// <summary>The setting that the hint suggests changing. Its control is highlighted.</summary>
    public string? SuggestedSetting { get; init; }

    /// <summary>Replaces the story's main controls, for a picture that doesn't depend on those.</summary>
    public IReadOnlyList<string>? MainControls { get; init; }
}

public sealed record KeyFigure(string Label, string Value);

/// <summary>A judgment of the design that the settings describe, not only of the run in the picture.</summary>
public enum DesignOutcome
{
    /// <summary>The design does its job, even if that means rejecting or aborting a request.</summary>
    Holds,
    Breaks,

    /// <summary>The design is safe, but it doesn't get the work done, or has a cost that another one avoids.</summary>
    Unavailable,

    /// <summary>Nothing goes wrong in this run, but the same design fails with other timing or faults.</summary>
    Lucky,

    /// <summary>No fault has been caused yet, so there's nothing to judge.</summary>
    Normal,
}
