using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>A titled column of a picture, and its moment. Its parts have times from 0 to 1 within it.</summary>
/// <param name="Title">The heading, with shorter alternatives after a pipe character.</param>
/// <param name="Last">The last event that has happened by its end, or null if it precedes the run.</param>
/// <param name="Happens">What happens.</param>
/// <param name="Why">Why it matters.</param>
internal sealed record LanesPhase(string Title, RunEvent? Last, string Happens, string Why)
{
    /// <summary>The end of a bar that lasts as long as the picture.</summary>
    public const double Forever = double.PositiveInfinity;

    public List<Bar> Bars { get; } = [];

    public List<Arrow> Arrows { get; } = [];

    public List<Mark> Marks { get; } = [];

    public List<Ramp> Ramps { get; } = [];

    /// <summary>Whether the invariant is decided here, instead of in the last phase.</summary>
    public bool Decides { get; init; }
}
