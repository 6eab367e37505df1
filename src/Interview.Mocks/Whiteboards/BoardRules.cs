using System.Globalization;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Whiteboards;

/// <summary>
/// Chooses questions about the whiteboard. The first matching rule is used, each at most once per round.
/// </summary>
internal static class BoardRules
{
    public static IReadOnlyList<BoardRule> All { get; } =
        [.. BasicBoardRules.All, .. SeniorBoardRules.All.Select(rule => rule with { IsSenior = true })];

    /// <summary>Returns the next question about the whiteboard, or null if no rule applies.</summary>
    public static NewMockEvent? Ask(Round round)
    {
        var design = BoardGraph.Build(round);
        foreach (var rule in ListRules(round))
        {
            var cue = new Cue(CueKind.Board, rule.Name);
            if (round.HasCue(cue))
            {
                continue;
            }

            var boxes = rule.Finds(design).FirstOrDefault();
            if (boxes is not null && !IsAlreadyAnswered(round, rule))
            {
                return cue.Say(FormatQuestion(PickWording(round, rule), boxes));
            }
        }

        return null;
    }

    /// <summary>Asks the follow-up question of a cue's rule.</summary>
    public static NewMockEvent? AskFollowUp(Cue asked, string introduction = "") =>
        FindRule(asked) is { } rule ? new Cue(CueKind.Then, rule.Name).Say(introduction + rule.FollowUp) : null;

    /// <summary>
    /// Whether the answer covers the point, or the drawing has changed so that the question no longer applies.
    /// </summary>
    public static bool IsResolved(Round round, Cue asked, Utterance message)
    {
        var rule = FindRule(asked);
        return rule is null || rule.AnswerPhrases.AreIn(message) || !rule.Finds(BoardGraph.Build(round)).Any();
    }

    /// <summary>The rules for the round's level and kind of mock, in the order in which they're tried.</summary>
    private static IEnumerable<BoardRule> ListRules(Round round)
    {
        var rules = round.Session.Level switch
        {
            InterviewLevel.Mid => All.Where(rule => !rule.IsSenior),
            InterviewLevel.Staff => All.OrderByDescending(rule => rule.IsSenior),
            _ => All,
        };

        // A sketch that explains an idea needn't be a whole system.
        return rules.Where(rule => round.Mock.IsDesign || !rule.IsFlaw);
    }

    private static bool IsAlreadyAnswered(Round round, BoardRule rule) =>
        !rule.IsFlaw && round.OwnWords.Any(rule.AnswerPhrases.AreIn);

    /// <summary>The last byte of the round's ID picks the wording, so that it varies between rounds.</summary>
    private static string PickWording(Round round, BoardRule rule)
    {
        var isOdd = round.Session.Id.ToByteArray()[^1] % 2 == 1;
        return isOdd ? rule.OrAsk : rule.Ask;
    }

    private static BoardRule? FindRule(Cue cue) => All.FirstOrDefault(rule => rule.Name == cue.About);

    private static string FormatQuestion(string question, BoardNode[] boxes) =>
        MockStageText.Capitalize(
            string.Format(CultureInfo.InvariantCulture, question, [.. boxes.Select(box => box.Name)]));
}
