using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Playback.Formatting;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Conversation;

/// <summary>A good answer to what a human interviewer last said.</summary>
/// <param name="Asked">The interviewer's question.</param>
/// <param name="Answer">What to listen for.</param>
/// <param name="IfStuck">An easier question to ask, or null if there is none.</param>
public sealed record AnswerGuidance(string Asked, string Answer, string? IfStuck)
{
    /// <summary>Returns guidance for the interviewer's latest question, or null if the script has no answer.</summary>
    public static AnswerGuidance? Find(MockState state)
    {
        var question = state.Lines.LastOrDefault(ExpectsAnswer);
        if (question?.Cue is not { } cue)
        {
            return null;
        }

        var answer = FindAnswer(state, cue);
        if (string.IsNullOrEmpty(answer))
        {
            return null;
        }

        var easierQuestion = cue.Move == CueKind.Dive ? state.Script.Dives[cue.Number].Easier : null;
        return new AnswerGuidance(question.Words, answer, easierQuestion);
    }

    /// <summary>States the range in which each estimate is right.</summary>
    internal static string DescribeEstimates(MockState state) => string.Join(' ', state.Script.Numbers.Select(number =>
        $"{EstimateStep.GetLabel(number)}: {FormatRange(number.From, number.To)}."));

    private static bool ExpectsAnswer(TranscriptLine line) =>
        line is { Cue.IsAside: false, Words: not "" } or { Cue.Move: CueKind.Stage };

    private static string? FindAnswer(MockState state, Cue cue)
    {
        var prompt = state.Mock.Stages[state.Stage].Prompts.ElementAtOrDefault(cue.Number);
        return cue.Move switch
        {
            CueKind.Stage => FindStageAnswer(state),
            CueKind.Point => state.Mock.FindPoint(MockPlace.Read(cue.About))?.Plain,
            CueKind.Dive => FindAnswerForLevel() ?? prompt?.Answer?.Plain,
            CueKind.Harder or CueKind.Cost =>
                string.Join(' ', prompt?.Levels.Skip(1).Select(level => level.Answer.Plain) ?? []),
            CueKind.Change => "A change that removes the bottleneck which the run names.",
            CueKind.Curveball => $"The cause, before any fix. What happens: {prompt?.Answer?.Plain}",
            CueKind.Run => prompt?.More?.Plain,
            CueKind.Price => "What the fix gives up: latency, availability, money, or simplicity.",
            CueKind.Worry or CueKind.Remedy => "A real weak spot in this design, and a first step toward fixing it.",
            _ => null,
        };

        string? FindAnswerForLevel() => prompt?.Levels
            .FirstOrDefault(answer => answer.Level == LevelLabels.GetLabel(state.Session.Level))?.Answer.Plain;
    }

    private static string? FindStageAnswer(MockState state) => state.Mock.Stages[state.Stage].Name switch
    {
        MockPlan.Clarify => "Questions about the requirements. Answer only what they ask, and don't teach.",
        MockPlan.Sizing => DescribeEstimates(state),
        MockPlan.HighLevelDesign or MockPlan.Answer => "The points below. Let them talk: silence is fine.",
        _ => null,
    };

    private static string FormatRange(double from, double to) =>
        from < to ? $"{FormatApproximate(from)} to {FormatApproximate(to)}" : FormatApproximate(from);

    private static string FormatApproximate(double number) => number switch
    {
        >= 1e12 => $"{Numbers.Format(number / 1e12)} trillion",
        >= 1e9 => $"{Numbers.Format(number / 1e9)} billion",
        >= 1e6 => $"{Numbers.Format(number / 1e6)} million",
        >= 1e3 => Numbers.FormatCount(number),
        _ => Numbers.Format(number),
    };
}
