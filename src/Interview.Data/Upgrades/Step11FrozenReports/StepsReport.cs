using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Interview.Data.Upgrades.FrozenReports.Grading;
using Interview.Mocks.Conversation;
using Interview.Mocks.Designs;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Mocks.Verdicts;

namespace Interview.Data.Upgrades.FrozenReports;

/// <summary>
/// Writes the report of a session in steps from data format 7. It gave a point for the load run, asked a follow-up
/// before
/// the check, and had the candidate check off model answers.
/// </summary>
internal sealed class StepsReport
{
    private readonly SoloMock _solo;
    private readonly List<StoredMockEvent> _events;
    private readonly ILookup<string, JsonNode> _storedByStep;

    public StepsReport(MockState mockState, IReadOnlyList<StoredMockEvent> stored)
    {
        var session = mockState.Session;
        _storedByStep = stored.Where(mockEvent => mockEvent.Kind == MockEventKind.Step)
            .Select(mockEvent => JsonNode.Parse(mockEvent.Text)!)
            .TakeWhile(json => (string?)json["type"] != "redo")
            .ToLookup(json => (string)json["step"]!, StringComparer.Ordinal);

        // The current steps have no such event.
        _events = [.. stored];
        _events.RemoveAll(mockEvent =>
            mockEvent.Kind == MockEventKind.Step && IsWordedFollowUp(JsonNode.Parse(mockEvent.Text)!));
        var events = _events.Select(MockEventFormat.Parse).ToImmutableArray();
        var documents = Enum.GetValues<MockDocument>().ToDictionary(kind => kind, mockState.GetDocument);
        _solo = SoloMock.Of(MockState.Of(mockState.Bank, session with { Events = events }, documents))!;
    }

    private MockState MockState => _solo.MockState;

    /// <summary>An ended session counts what it didn't reach as missed, and one in progress doesn't.</summary>
    private IEnumerable<StepState> ScoredSteps =>
        _solo.Steps.Where(state => MockState.Session.IsEnded || SoloScore.HasFirstTry(state));

    private ImmutableArray<bool?> Results => [.. ScoredSteps.SelectMany(ListResults)];

    public static bool IsFormat7(IEnumerable<StoredMockEvent> events) => events.Any(mockEvent =>
        mockEvent.Kind == MockEventKind.Planned && (bool?)JsonNode.Parse(mockEvent.Text)!["hasDefend"] != true);

    public FrozenReport Write()
    {
        var score = FormatScore(Results);
        var old = new OldMock(MockState, _events);
        var stages = new StageSections(old, review: null);
        var earlierGrades = stages.ListGraded().SelectMany(stage => stage.Points).SelectMany(stages.DescribeGrades);
        var answers = SoloTranscript.List(_solo).Select(entry => new FrozenLine("", entry.Question, entry.Answer))
            .Concat(_solo.Steps.SelectMany(ListFollowUpsAndChecks));
        List<FrozenSection> sections =
        [
            new("Checked by us", Score: "", [.. ScoredSteps.SelectMany(DescribeResults), .. ListRemarks()]),
            DescribeOwnAccount(),
            new("The answers", Score: "", [.. answers]),
            new("In the steps", Score: "", [.. _solo.Steps.SelectMany(ListDetails)]) { IsPrivate = true },
            new("Grades from before the steps", Score: "", [.. earlierGrades]),
        ];
        if (old.GetLines(OldCueKind.Stage).Any())
        {
            sections.AddRange(new TranscriptSections(old).List());
        }

        sections.RemoveAll(section => section.Lines.IsEmpty);
        return new FrozenReport(MockState.Mock.Title, $"{score} correct on the first try", [.. sections]);
    }

    /// <summary>The score that Progress showed for a session in progress. Null if it ended, or has none.</summary>
    public MockResult? SumUpUnfinished()
    {
        if (MockState.Session.IsEnded || Results.IsEmpty)
        {
            return null;
        }

        return new MockResult(Results.Count(result => result == true), Results.Length, Next: [], IsPlanned: true)
        {
            IsFirstTries = true,
            IsDrillsOnly = _solo.Plan.Mode == SoloMode.Drills,
        };
    }

    private static bool IsWordedFollowUp(JsonNode json) => (string?)json["type"] == "follow-up";

    private static string FormatScore(ImmutableArray<bool?> results) =>
        FormattableString.Invariant($"{results.Count(result => result == true)} of {results.Length}");

    /// <summary>Null is an unreadable drawing, which is no miss, but earns nothing.</summary>
    private static IEnumerable<bool?> ListResults(StepState state)
    {
        if (state.Step.Kind != StepKind.Design)
        {
            return new SoloScore([state]).Results.Select(result => (bool?)result);
        }

        var design = new DesignStep(state);
        var isUnreadable = design is { Runs.IsEmpty: false, FirstTry: null };
        return [isUnreadable ? null : design.FirstTry?.Outcome == DrawingOutcome.Fits];
    }

    private static IEnumerable<FrozenLine> DescribeResults(StepState state)
    {
        ImmutableArray<bool?> results = [.. ListResults(state)];
        if (results.IsEmpty)
        {
            yield break;
        }

        var name = state.Step.Kind switch
        {
            StepKind.Estimate => "Estimates",
            StepKind.Design => "Load run",
            var half => $"{new DrillStep(state).Title} ({half})",
        };
        yield return new FrozenLine(FormatScore(results), name);
    }

    /// <summary>Lists what only the steps' own screens showed, which a shared report doesn't open.</summary>
    private static IEnumerable<FrozenLine> ListDetails(StepState state)
    {
        foreach (var retry in state.Events.OfType<OptionChosen>().Skip(1))
        {
            yield return new FrozenLine(retry.IsRight ? "Another try, right" : "Another try, wrong", retry.Text);
        }

        if (!state.Step.IsSpoken)
        {
            yield break;
        }

        var spoken = new SpokenStep(state);
        foreach (var check in spoken.Said)
        {
            yield return new FrozenLine("You said", spoken.Question.Checks[check]);
        }

        if (spoken.Answer is { Pointed.IsEmpty: false } answer)
        {
            yield return new FrozenLine("You pointed at", string.Join(", ", answer.Pointed));
        }

        if (spoken.Reply is { } reply)
        {
            yield return new FrozenLine("The AI's reply", reply.Text);
        }
    }

    private IEnumerable<FrozenLine> ListRemarks()
    {
        var unscored = ReportRow.ListChecked(_solo)
            .Where(row => row is { Marks.IsEmpty: true, Opens.Kind: StepKind.Clarify or StepKind.Design });
        foreach (var row in unscored)
        {
            yield return new FrozenLine(Label: "", $"{row.Name} {row.Warning}".TrimEnd());
        }

        if (_solo.Plan.Mode != SoloMode.Alone)
        {
            var isDrills = _solo.Plan.Mode == SoloMode.Drills;
            yield return new FrozenLine(Label: "", isDrills ? "Drills only." : "An AI assistant asked the questions.");
        }

        if (new ReviewLog(MockState.Session.Events).Result is { IsRetake: true })
        {
            yield return new FrozenLine(Label: "", "This was a retake: you may have seen some answers before.");
        }
    }

    /// <summary>Only the questions that were checked after an upgrade to data format 8 have marks.</summary>
    private FrozenSection DescribeOwnAccount()
    {
        var questions = _solo.Account.Questions
            .Where(question => question.State.Events.OfType<AnswerChecked>().Any())
            .Select(question => question.Spoken)
            .ToList();
        var lines = questions.Select(spoken => new FrozenLine(
            FormatScore([.. spoken.Marks]),
            spoken.IsFlagged ? $"{spoken.Question.Name}\nYou marked a red flag." : spoken.Question.Name));
        var score = FormatScore([.. questions.SelectMany(spoken => spoken.Marks)]);
        return new FrozenSection("By your own account", score, [.. lines]);
    }

    private IEnumerable<FrozenLine> ListFollowUpsAndChecks(StepState state)
    {
        var stored = _storedByStep[state.Step.Id];
        var answers = state.Events.TakeWhile(entry => entry is not AnswerChecked).OfType<TextAnswered>();
        if (answers.ElementAtOrDefault(1) is { Text.Length: > 0 } second)
        {
            var worded = (string?)stored.FirstOrDefault(IsWordedFollowUp)?["text"];
            var question = worded ?? $"The follow-up to “{new SpokenStep(state).Question.Ask}”";
            yield return new FrozenLine(Label: "", question, second.Text);
        }

        foreach (var check in stored.SelectMany(json => json["checks"]?.AsArray() ?? []))
        {
            yield return new FrozenLine("You checked off", DescribeCheck(state.Step, (int)check!));
        }
    }

    private string DescribeCheck(SoloStep step, int check)
    {
        if (step.Kind == StepKind.Dive)
        {
            var (level, answer) = MockState.Mock.Stages[MockState.DiveStage].Prompts[step.Index].Levels[check];
            return $"{level}: {answer.Plain}";
        }

        var stage = step.Kind == StepKind.Answer ? step.Index : MockState.DesignStage;
        var point = SpokenQuestion.ListPoints(MockState, stage).ElementAt(check);
        return point.Model ?? point.Text;
    }
}
