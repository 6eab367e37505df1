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
        var level = round.Session.Level;
        var isOtherWay = round.Session.Id.ToByteArray()[^1] % 2 == 1;
        return (
            from rule in All.OrderByDescending(rule => level == InterviewLevel.Staff && rule.IsSenior)
            let cue = new Cue(CueKind.Board, rule.Name)
            where !(rule.IsSenior && level == InterviewLevel.Mid) && !round.HasCue(cue)
            where round.Mock.IsDesign || !rule.IsFlaw // A sketch that explains an idea needn't be a whole system.
            from boxes in rule.Finds(design).Take(1)
            where rule.IsFlaw || !round.OwnWords.Any(rule.AnswerPhrases.AreIn)
            select cue.Say(FormatQuestion(isOtherWay ? rule.OrAsk : rule.Ask, boxes))).FirstOrDefault();
    }

    /// <summary>Asks the follow-up question of a cue's rule.</summary>
    public static NewMockEvent? AskFollowUp(Cue asked, string introduction = "") =>
        FindRule(asked) is { } rule ? new Cue(CueKind.Then, rule.Name).Say(introduction + rule.FollowUp) : null;

    /// <summary>
    /// Whether the answer covers the point, or the drawing has changed so that the question no longer applies.
    /// </summary>
    public static bool IsResolved(Round round, Cue asked, Utterance message) =>
        FindRule(asked) is not { } rule || rule.AnswerPhrases.AreIn(message)
        || !rule.Finds(BoardGraph.Build(round)).Any();

    private static BoardRule? FindRule(Cue cue) => All.FirstOrDefault(rule => rule.Name == cue.About);

    private static string FormatQuestion(string question, BoardNode[] boxes) =>
        MockStageText.Capitalize(
            string.Format(CultureInfo.InvariantCulture, question, [.. boxes.Select(box => box.Name)]));
}
