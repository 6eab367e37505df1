namespace Interview.Playback.Drawing;

/// <summary>A part of a result's picture that works as a button.</summary>
/// <param name="Label">What a tap does.</param>
/// <param name="Change">The query that a tap applies.</param>
/// <param name="Nodes">A node, or both ends of a link.</param>
public sealed record TapTarget(string Label, string Change, params IReadOnlyList<string> Nodes)
{
    /// <summary>Whether the hint suggests tapping it. It's then outlined in amber.</summary>
    public bool IsSuggested { get; init; }
}
