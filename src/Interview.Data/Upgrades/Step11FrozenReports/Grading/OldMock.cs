using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Designs;
using Interview.Mocks.Listening;
using Interview.Mocks.Sessions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>A session with every cue and script key that the releases up to data format 8 knew.</summary>
/// <param name="current">The same session, as the rest of the app reads it.</param>
/// <param name="events">Its events as they're stored.</param>
internal sealed class OldMock(MockState current, IReadOnlyList<StoredMockEvent> events)
{
    public MockState Current => current;

    public MockInterview Mock => current.Mock;

    public MockScript Script => current.Script;

    public MockSession Session => current.Session;

    public IReadOnlyList<StoredMockEvent> Events { get; } = events;

    public int DesignStage => current.DesignStage;

    public int DiveStage => current.DiveStage;

    public int LastStage => current.LastStage;

    public ImmutableArray<Utterance> Written => current.Written;

    public Listener Listener => Listener.ForMock(current.Bank, Mock);

    public ImmutableArray<OldLine> Lines { get; } =
        new OldTranscript(current.Mock, current.Script, current.Session, events).Lines;

    public OldScriptKeys Keys => field ??= new OldScriptKeys(Mock, Session.Snapshot!);

    /// <summary>A clause on what goes wrong. A snapshot that's rebuilt from today's script doesn't have one.</summary>
    public static string DescribeFlag(RedFlag flag) =>
        flag.IsObjection ? flag.Open : $"you had the red flag “{flag.Text.TrimEnd('.')}”";

    /// <summary>Whether it was started in data format 3 or earlier, where whatever was heard counted.</summary>
    public bool IsLegacy => GradingVersion == "";

    /// <summary>Whether it was started in data format 4 or earlier, which also graded unasked points.</summary>
    public bool HasEarlierRules => GradingVersion is "" or "2";

    /// <summary>Whether it's a session from data format 6 that the candidate's own AI assistant conducted.</summary>
    public bool IsAssistantLed => GetLines(OldCueKind.Assistant).Any();

    public bool HasFailedRun => RecordedRun.HasFailed(current);

    private string GradingVersion => Events.First(mockEvent => mockEvent.Kind == MockEventKind.Started).Text;

    /// <summary>The interviewer's lines with any of the given cue kinds.</summary>
    public IEnumerable<OldLine> GetLines(params OldCueKind[] moves) =>
        Lines.Where(line => line.Cue is { } cue && moves.Contains(cue.Move));

    public bool HasCue(OldCue cue) => GetLines(cue.Move).Any(line => line.Cue!.About == cue.About);

    /// <summary>The indexes of the dives or drills that were asked, in that order.</summary>
    public List<int> ListAsked(OldCueKind kind) => [.. GetLines(kind).Select(line => line.Cue!.Number).Distinct()];

    /// <summary>The point that a question asks about, or null.</summary>
    public RubricPoint? FindPoint(OldCue? question)
    {
        if (question?.Move is not (OldCueKind.Point or OldCueKind.LastPoint))
        {
            return null;
        }

        return Script.Points.FirstOrDefault(point => $"{MockPlace.Of(point)}" == question.About);
    }

    /// <summary>Whether the candidate had done the whole mock before, not only one of its drills.</summary>
    public bool IsRepeated() => HasCue(new OldCue(OldCueKind.Repeated));

    /// <summary>In how many sessions the candidate had seen a drill. That's the cue's second number.</summary>
    public int GetTimesSeen(int drill) =>
        GetLines(OldCueKind.Repeated).FirstOrDefault(line => line.Cue!.Number == drill)?.Cue!.Option ?? 0;

    /// <summary>The first unseen variant of a drill's prediction, or the original if none was left.</summary>
    public DrillPrediction? FindPrediction(int drill) =>
        FindVariant(drill) ?? Script.Drills[drill].Predictions.FirstOrDefault();

    public DrillPrediction? FindVariant(int drill)
    {
        var timesSeen = GetTimesSeen(drill);
        return timesSeen > 0 ? Script.Drills[drill].Predictions.ElementAtOrDefault(timesSeen) : null;
    }
}
