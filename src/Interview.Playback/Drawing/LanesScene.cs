namespace Interview.Playback.Drawing;

/// <summary>
/// One lane per node, with time running to the right. A label may list shorter alternatives after a pipe character; the
/// first that fits is shown.
/// </summary>
internal sealed record LanesScene(params IReadOnlyList<string> Lanes) : StageScene
{
    public override string Kind => "lanes";

    public List<Bar> Bars { get; } = [];

    public List<Arrow> Arrows { get; } = [];

    public List<Mark> Marks { get; } = [];

    public List<Zone> Zones { get; } = [];

    public List<Ramp> Ramps { get; } = [];

    /// <summary>The headings of the phases, if any. Each phase takes one unit of time, from 0.</summary>
    public List<string> Titles { get; } = [];

    /// <summary>The lane that has extra room below it, for arrows that cross there.</summary>
    public int? RoomBelow { get; set; }

    /// <summary>The labels below the lanes.</summary>
    public List<Tick> Ticks { get; } = [];

    /// <summary>A node's state or activity during a time interval.</summary>
    internal sealed record Bar(int Lane, double From, double To, string Text, int Hue = 0, SceneStyle? Look = null)
    {
        /// <summary>The scheduled end, such as a lease's expiry, which is drawn in advance.</summary>
        public double? Until { get; init; }

        /// <summary>The time when the value is found to be lost and is struck out.</summary>
        public double? Lost { get; init; }

        /// <summary>What a screen reader is told about the other bars that it overlaps.</summary>
        public string? Overlaps { get; init; }
    }

    /// <summary>A message from one lane to another.</summary>
    internal sealed record Arrow(
        int From, int To, double Leaves, double Arrives, string Text = "", SceneStyle? Look = null)
    {
        /// <summary>The time when the whole arrow appears. By default, it's animated from sender to receiver.</summary>
        public double? Known { get; init; }

        /// <summary>The color of an arrow that stands out from the others.</summary>
        public int? Hue { get; init; }

        /// <summary>The label's place on the way, from 0 to 1. By default, it's just past the sender's lane.</summary>
        public double? LabelAt { get; init; }
    }

    /// <summary>An event: a dot or a name, with a text below it.</summary>
    internal sealed record Mark(
        int Lane, double At, string Name, string Text = "", SceneStyle? Look = null, int Hue = 0)
    {
        /// <summary>The time when the mark appears. Defaults to its position on the time axis.</summary>
        public double? Known { get; init; }

        /// <summary>
        /// The turns of a clock's hand. If set, the mark is a dial with the text inside, and the name beside it.
        /// </summary>
        public double? Dial { get; init; }
    }

    /// <summary>A quantity that rises steadily, between two heights from 0 to 1.</summary>
    internal sealed record Ramp(int Lane, double From, double To, double Low, double High, SceneStyle? Look = null)
    {
        public string? LowText { get; init; }

        public string? HighText { get; init; }
    }

    /// <summary>A highlighted time interval that marks a problem across a range of lanes.</summary>
    internal sealed record Zone(int First, int Last, double From, double To, string Text)
    {
        /// <summary>The time when the zone appears. Defaults to its start.</summary>
        public double? Known { get; init; }
    }

    internal sealed record Tick(double At, string Text);
}

/// <summary>How a scene element differs from the default style.</summary>
internal enum SceneStyle
{
    /// <summary>A bar that represents stored data.</summary>
    Filled,

    /// <summary>A bar for a state that a node only believes it has.</summary>
    Believed,

    /// <summary>A bar of a node that is down, paused, or waiting.</summary>
    Paused,
    Wrong,
    Right,
    Faint,

    /// <summary>A message that doesn't arrive.</summary>
    Lost,

    /// <summary>An arrow for a path that doesn't exist; it's shown in the end.</summary>
    None,
}
