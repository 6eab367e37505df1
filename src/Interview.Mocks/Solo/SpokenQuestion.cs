using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Solo;

/// <summary>A question that's answered aloud, from the mock's script or, without one, from its own text.</summary>
/// <param name="Name">Its row in the report.</param>
/// <param name="Checks">What a strong answer says, one thing each.</param>
public sealed record SpokenQuestion(string Name, string Ask, ImmutableArray<string> Checks, int Minutes = 2)
{
    public string? Topic { get; init; }

    /// <summary>Only a deep dive has these, and a red flag.</summary>
    public FollowUp? Easier { get; init; }

    public FollowUp? Harder { get; init; }

    public RedFlag? Flag { get; init; }

    public static SpokenQuestion Create(MockState state, SoloPlan plan, SoloStep step) => step.Kind switch
    {
        StepKind.Walkthrough => new(
            state.Mock.IsDesign ? "The walk-through" : "The explanation",
            "Walk me through it.",
            [.. new Walkthrough(state, plan).Points.Select(point => point.Text)],
            Minutes: state.Mock.IsDesign ? 3 : 5),
        StepKind.Point => ForPoint(ListPoints(state, state.DesignStage).ElementAt(step.Index)),
        StepKind.Dive => ForDive(state, step.Index),
        StepKind.Api => new(
            "API and data",
            "What are your main API calls? What do you store, and under which keys?",
            state.Script.ApiChecks),
        StepKind.OpenDrill => ForDrill(state, step.Index),
        _ => ForStage(state, step.Index),
    };

    public static IEnumerable<RubricPoint> ListPoints(MockState state, int stage) =>
        state.Script.Points.Where(point => point.Stage == stage);

    private static SpokenQuestion ForPoint(RubricPoint point) =>
        new(point.Text, point.Ask!, GetChecks(point), Minutes: 1) { Topic = point.Read };

    private static ImmutableArray<string> GetChecks(RubricPoint point) =>
        point.Checks.IsEmpty ? [point.Model ?? point.Text] : point.Checks;

    private static SpokenQuestion ForDive(MockState state, int index)
    {
        var dive = state.Script.Dives[index];
        var prompt = state.Mock.Stages[state.DiveStage].Prompts[index];
        var points = ListPoints(state, state.DiveStage).Where(point => point.Dive == index).ToList();
        var checks = dive.Checks.IsEmpty ? [.. points.Select(point => point.Model).OfType<string>()] : dive.Checks;
        if (checks.IsEmpty)
        {
            checks = [FindLevel(InterviewLevel.Senior) ?? prompt.Answer?.Plain ?? prompt.Levels[^1].Answer.Plain];
        }

        var repeated = string.Join(' ', checks);
        var harderAnswer = dive.HarderAnswer ?? FindLevel(InterviewLevel.Staff) ?? repeated;
        var flag = state.Script.Flags.FirstOrDefault(flag => flag.Dive == index);
        return new SpokenQuestion(points.FirstOrDefault()?.Text ?? prompt.Question.Trim('"'), dive.Ask, checks)
        {
            Topic = points.Select(point => point.Read).OfType<string>().FirstOrDefault() ?? flag?.Read,
            Easier = dive.Easier is null ? null : new FollowUp(dive.Easier, dive.EasierAnswer ?? repeated),
            Harder = dive.Harder is null ? null : new FollowUp(dive.Harder, harderAnswer),
            Flag = flag,
        };

        string? FindLevel(InterviewLevel level) =>
            prompt.Levels.FirstOrDefault(answer => answer.Level == LevelLabels.GetLabel(level))?.Answer.Plain;
    }

    private static SpokenQuestion ForDrill(MockState state, int index)
    {
        var drill = state.GetDrill(index);
        var title = drill.Question.Trim('"');
        var checks = new[] { drill.Answer?.Plain, drill.More?.Plain }.OfType<string>();
        return new SpokenQuestion(title, $"{title} What happens, and how would you fix it?", [.. checks])
        {
            Topic = state.FindTopic(index)?.Slug,
        };
    }

    private static SpokenQuestion ForStage(MockState state, int index)
    {
        var ask = index == state.DesignStage ? "Walk me through your answer." : "How big is it?";
        return new SpokenQuestion(
            state.Mock.Stages[index].Title, ask, [.. ListPoints(state, index).SelectMany(point => GetChecks(point))]);
    }
}

public sealed record FollowUp(string Ask, string Answer);
