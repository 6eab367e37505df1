using Interview.Mocks.Rounds;
using Interview.Mocks.Whiteboards;

namespace Interview.Mocks.Conversation;

/// <summary>Gives hints. For estimates and curveballs, which are tested, a hint only describes a method.</summary>
internal static class Hints
{
    public static NewMockEvent[] Give(Round round, Cue cue)
    {
        var easierQuestion = round.Open?.Cue switch
        {
            { Move: CueKind.Dive } dive => DeepDives.AskEasierQuestion(round, dive.Number),
            { Move: CueKind.Board } board => BoardRules.AskFollowUp(board),
            null => SuggestQuestion(round),
            _ => null,
        };
        if (easierQuestion is not null)
        {
            return [cue.Say(), easierQuestion];
        }

        var method = DescribeMethod(round);
        var isRepeat = round.Lines.Any(line => line.Words == method && line.RepliesTo?.Number == round.Open?.Number);
        return [cue.Say(isRepeat ? "That's the only hint I have. Go with your best guess." : method)];
    }

    /// <summary>
    /// Suggests a question to a candidate who doesn't know what to ask. Returns null if none is left.
    /// </summary>
    public static NewMockEvent? SuggestQuestion(Round round)
    {
        if (round.Stage != Round.ClarifyStage)
        {
            return null;
        }

        var next = round.Script.Intents
            .Where(intent => intent.Prompt is not null && !HasComeUp(round, intent.Id))
            .MinBy(intent => intent.Prompt);
        if (next is null)
        {
            return null;
        }

        var question = round.Mock.Stages[Round.ClarifyStage].Prompts[next.Prompt!.Value].Question;
        return new Cue(CueKind.Hint, next.Id).Say($"You could ask: {question}");
    }

    private static bool HasComeUp(Round round, string intentId) =>
        round.GetLines(CueKind.Answer, CueKind.Hint).Any(line => line.Cue!.Subjects.Contains(intentId));

    private static bool IsEstimating(Round round) =>
        round.Open?.Cue!.Move == CueKind.Number
        || (round.Stage > Round.ClarifyStage && round.Stage < round.DesignStage);

    private static string DescribeMethod(Round round) => round.Open?.Cue!.Move switch
    {
        CueKind.Curveball => "Go step by step. What does each part know at that moment, and what does it do next?",
        CueKind.Predict => "Use only what the question states. Work through one case before you look at the options.",
        CueKind.Run => "Find the first step in the run that goes wrong. What would have to be different there?",
        CueKind.ChooseFix => "Replay the same failure with each option in place, and see whether it can still happen.",
        CueKind.Price or CueKind.Cost => "Compare before and after. What's worse for users, or for the team on call?",
        _ when IsEstimating(round) =>
            "Start from the numbers in the task, and convert one unit at a time. Round as you go.",
        null when round.Stage == round.DesignStage =>
            "Start with the simplest case. Follow one write from start to finish, and then one read.",
        null => "I have no question open. Move on whenever you're ready.",
        _ => "Take one concrete example, and follow it step by step. Where could it be slow, lost, or done twice?",
    };
}
