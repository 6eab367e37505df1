using Interview.Playback.Drawing;

namespace Interview.Playback.Narrators.Commits;

/// <summary>
/// The coordinator between the first database and the others, so that no message crosses a lane. The others share
/// their messages.
/// </summary>
internal sealed record CommitScene(CommitScene.Party Coordinator, IReadOnlyList<CommitScene.Party> Databases)
    : StageScene
{
    /// <summary>The coordinator's lane. A database's lane is its index.</summary>
    public const int CoordinatorLane = -1;

    internal enum Style
    {
        Request,
        Yes,
        No,
        Question,
        Commit,
        Abort,
        Locked,
        Blocked,
        Log,
        Down,
    }

    public override string Kind => "commit";

    public bool IsReplicated { get; init; }

    public List<Phase> Phases { get; } = [];

    public List<Span> Spans { get; } = [];

    public List<Message> Messages { get; } = [];

    /// <summary>The other times at which the coordinator could crash.</summary>
    public List<CrashPoint> CrashPoints { get; } = [];

    internal sealed record Party(string Name, TapTarget Target);

    /// <summary>A part of the protocol. Like a span, it shows the first of its labels that fits.</summary>
    internal sealed record Phase(double From, double To, bool IsCrash, params IReadOnlyList<string> Labels);

    internal sealed record Span(int Lane, double From, double To, Style Look, params IReadOnlyList<string> Labels);

    /// <summary>A message between lanes. Lane 1 stands for every database but the first.</summary>
    internal sealed record Message(int From, int To, double Leaves, double Arrives, Style Look, string Text);

    internal sealed record CrashPoint(double At, TapTarget Target);
}
