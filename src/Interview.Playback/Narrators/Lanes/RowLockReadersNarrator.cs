using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

internal sealed class RowLockReadersNarrator : LanesNarrator
{
    protected override (string Id, string Name)[] Lanes =>
        [("T1", "T1"), ("draft", "Uncommitted"), ("store", Row.Label), ("T2", "T2")];

    protected override double TimeShare => 0.7;

    private RunEvent Lock => ListOperations("T1")[0];

    private RunEvent Commit => ListOperations("T1")[^1];

    private RunEvent Write => ListOperations("T1").First(runEvent => runEvent.Mentions("sets x"));

    private RunEvent? Wait => Events.FirstOrDefault(runEvent => runEvent.Mentions("T2 has to wait"));

    /// <summary>The event in which T2 receives its response.</summary>
    private RunEvent Answer => GetEvents(TraceEventKind.Receive, "T2")[^1];

    private bool IsRefused => double.IsNaN(GetFact("value"));

    public override IReadOnlyList<Slot> Slots => [Row, Update, Value1, Value2, Value3];

    private Slot Row => GetSlot("row", "row");

    private Slot Update => GetSlot("update", "adds 1 to");

    private Slot Value1 => GetSlot("value-1", "100");

    private Slot Value2 => GetSlot("value-2", "110");

    private Slot Value3 => GetSlot("value-3", "111");

    private string SeenValue => FormatValue($"{GetFact("value")}");

    public override ScenarioResult Summarize()
    {
        var wait = Prose.FormatTime(GetFact("waits"));
        var action = $"{(HasSetting("statement", "update") ? Update.Text : "reads")} {SeenValue}";
        var start = $"[reader|{GetInt("reader")} s]";
        var (sentence, formula) = this switch
        {
            { IsRefused: true } => (
                $"T2 waits {wait}, and then fails with a serialization error.",
                $"[isolation|Snapshot] at {start} < T1's commit at {Commit.Seconds} s"),
            { Wait: not null } => (
                $"T2 waits {wait} for the lock, and then {action}.",
                $"Commit at {Commit.Seconds} s − start at {start} = {GetFact("waits")} s"),
            _ => (
                $"T2 {action}, the last committed value, without waiting.",
                HasSetting("statement", "select")
                    ? "A plain [statement|SELECT] takes no row lock"
                    : $"The {Row} isn't locked at {start}"),
        };
        return new(
            GetOutcome(hasFailedOperation: IsRefused || Wait is not null),
            sentence,
            formula,
            new KeyFigure("T2 waits", wait),
            new KeyFigure("T2 sees", IsRefused ? "Error 40001" : $"{GetFact("value")}"),
            CreateFigure("Final balance", "final"));
    }

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var lanes = new SteeredLanes(run, Lanes, _ => "");
        var firstChange = lanes.GetX(lanes.Events.FirstOrDefault(runEvent => runEvent["x"] is not null));
        var commit = lanes.GetX(lanes.Events.FirstOrDefault(runEvent => runEvent.Mentions("T1 commits")));
        lanes.Picture.Bars.Add(new Bar(2, lanes.Picture.Begin, firstChange, "100", Look: SceneStyle.Filled));
        lanes.Picture.Bars.AddRange(lanes.Events.Select(runEvent => runEvent switch
        {
            { Lane: "T1" } when runEvent["seen"] is not null =>
                new Bar(0, lanes.GetX(runEvent), commit, "holds the lock|lock", Hue: 5),
            _ when runEvent.Mentions("T1 sets x") =>
                new Bar(1, lanes.GetX(runEvent), commit, $"{runEvent.Numbers[0]}", Hue: 1, SceneStyle.Believed),
            _ when runEvent.Mentions("T2 has to wait") =>
                new Bar(3, lanes.GetX(runEvent), commit, "waits", Look: SceneStyle.Paused),
            _ => null,
        }).OfType<Bar>());
        lanes.AddValues("x", (bar, _) => bar with { Hue = 1 });
        lanes.AddMarks("T2 knows", answer => $"{answer.Numbers[0]}");
        lanes.AddMarks("give up", _ => "error", SceneStyle.Faint);
        return lanes.Picture;
    }

    private string FormatValue(string value) => Slots.FirstOrDefault(slot => slot.Default == value)?.Text ?? value;

    protected override void Fill(LanesScene picture)
    {
        var changes = ListValues("store", "x").ToArray();
        picture.Bars.Add(new Bar(0, GetX(Lock), GetX(Commit), "holds the lock|lock", Hue: 5));
        picture.Bars.Add(
            new Bar(1, GetX(Write), GetX(Commit), FormatValue($"{Write.Numbers[0]}"), Hue: 1, SceneStyle.Believed));
        picture.Bars.Add(new Bar(2, Begin, GetX(changes[0].From), Value1.Text, Look: SceneStyle.Filled));
        picture.Bars.AddRange(
            changes.Select((change, index) => new Bar(
                2, GetX(change.From), GetX(change.To), FormatValue(change.Value), index + 1, SceneStyle.Filled)));
        picture.Arrows.Add(new Arrow(0, 1, GetX(Write.Cause), GetX(Write)));
        picture.Arrows.Add(new Arrow(1, 2, GetX(Commit.Cause), GetX(Commit), "commit"));
        picture.Arrows.Add(CreateArrow(Answer));
        if (Wait is not null)
        {
            picture.Bars.Add(new Bar(3, GetX(Wait), GetX(Answer), "waits", Look: SceneStyle.Paused));
        }

        picture.Marks.Add(new Mark(
            3,
            GetX(Answer),
            IsRefused ? "error" : SeenValue,
            Wait is null ? "no wait" : "",
            IsRefused || Wait is not null ? SceneStyle.Faint : SceneStyle.Right));
    }

    protected override IEnumerable<Moment> BuildMoments() => new[]
    {
        CreateOpening(
            "An account has a balance of 100, and T1 is going to add 10.",
            HasSetting("statement", "update") ? "T2 wants to add 1."
                : HasSetting("statement", "select") ? "T2 only wants to read."
                : "T2 wants to read the row, and lock it."),
        NarrateAt(Lock, $"At second {Lock.Seconds}, T1 locks the row.", "It keeps the lock until it commits."),
        NarrateAt(
            Write, $"T1 writes {Write.Numbers[0]}.", "That's a second version of the row, and it isn't committed yet."),
        NarrateAt(Commit, $"At second {Commit.Seconds}, T1 commits.", "Now its version is the one that counts."),
        WithVerdict(NarrateAt(
            Answer,
            IsRefused ? "T2 gets an error." : $"At second {Answer.Seconds}, T2 gets {GetFact("value")}.",
            IsRefused ? "The row has changed since its snapshot, so it has to retry."
            : Wait is not null
                ? $"It waited {Prose.FormatTime(GetFact("waits"))} for the lock, and then read the committed value."
                : "It doesn't wait, and gets the last committed version.")),
    }.OrderBy(moment => moment.At);

    private RunEvent[] ListOperations(string who) =>
    [
        .. Events.Where(runEvent =>
            runEvent.Lane == "store"
                && runEvent.Text.StartsWith(who, StringComparison.Ordinal)
                && !runEvent.Mentions("has to wait")),
    ];
}
