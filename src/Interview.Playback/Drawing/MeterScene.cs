namespace Interview.Playback.Drawing;

/// <summary>One bar that its parts fill from the left, against a limit. The clock counts the amount filled.</summary>
/// <param name="Limit">The amount that fits.</param>
/// <param name="LimitText">The label of the limit.</param>
/// <param name="Balance">How much is left in the end, or how far the parts exceed the limit.</param>
/// <param name="IsOver">Whether the parts exceed the limit.</param>
/// <param name="Parts">The parts, from left to right.</param>
internal sealed record MeterScene(
    double Limit, string LimitText, string Balance, bool IsOver, IReadOnlyList<MeterScene.Part> Parts) : StageScene
{
    public override string Kind => "meter";

    /// <summary>A stretch of the bar. Its label is shown on it if there's room, and its text in the legend.</summary>
    internal sealed record Part(double Amount, string Label, string Text, int Hue);
}
