using Interview.Playback.Drawing;

namespace Interview.Playback.Narrators.Sagas;

/// <summary>A row of steps, and below it the way back. Each event takes one unit of time.</summary>
/// <param name="Start">The label of the saga's beginning.</param>
/// <param name="Undos">The compensations that can run, starting with the first step's.</param>
/// <param name="Finished">The end that follows the last step.</param>
/// <param name="Canceled">The end that follows the first step's compensation.</param>
internal sealed record SagaScene(
    string Start,
    IReadOnlyList<SagaScene.Card> Steps,
    IReadOnlyList<SagaScene.Card> Undos,
    SagaScene.Card Finished,
    SagaScene.Card Canceled) : StageScene
{
    internal enum Style
    {
        Idle,
        Done,
        Undone,
        Undo,
        Failed,
        Left,
        Ended,
    }

    public override string Kind => "saga";

    /// <summary>The index of the step that fails, if any.</summary>
    public int? Failing { get; init; }

    /// <summary>What another service does about the first step.</summary>
    public IReadOnlyList<State> Notice { get; init; } = [];

    /// <summary>A step, a compensation, or an end. It shows the first of its titles that fits.</summary>
    internal sealed record Card(params IReadOnlyList<string> Titles)
    {
        /// <summary>Its states in order of time. Before the first, it's idle.</summary>
        public List<State> States { get; } = [];

        /// <summary>When the arrow to it sets out, or null if the saga never gets there.</summary>
        public double? ReachedAt { get; set; }

        /// <summary>Its place among the saga's transactions.</summary>
        public int? Number { get; set; }

        /// <summary>The index of the scenario's own step that has an icon, if this is one.</summary>
        public int? Icon { get; init; }

        public TapTarget? Target { get; init; }
    }

    internal sealed record State(double At, Style Look, string Text);
}
