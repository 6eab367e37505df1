using System.Collections.Immutable;

namespace Interview.Playback.Narrators;

/// <summary>How a run is worded in an interview.</summary>
/// <param name="Slots">The value of each <see cref="Slot"/>, by name. Any other slot keeps its default.</param>
/// <param name="HidesFix">Whether to leave out anything that hints at the fix.</param>
public sealed record RunWording(IReadOnlyDictionary<string, string> Slots, bool HidesFix)
{
    internal static RunWording Default { get; } = new(ImmutableDictionary<string, string>.Empty, HidesFix: false);

    /// <summary>Replaces words in the picture and the result's sentence, or is null to keep them.</summary>
    public Func<string, string>? Rename { get; init; }

    /// <summary>Whether to leave out the charts that compare the run with other settings.</summary>
    public bool HidesCharts { get; init; }
}
