using Interview.Mocks.Rounds;
using Interview.Questions;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Conversation;

/// <summary>Tracks what a candidate has seen of a mock, in other rounds and in ten-minute interviews.</summary>
public static class RoundHistory
{
    internal static int CountRoundsWith(Round round, int drill) => CountTimesSeen(
        round.Bank,
        round.Mock.Slug,
        round.GetDrill(drill),
        round.Session.OtherRounds,
        round.Session.SeenDrills);

    /// <summary>Drills are matched by title or run, because the mock may have been edited in between.</summary>
    public static int CountTimesSeen(
        QuestionBank bank,
        string slug,
        MockPrompt prompt,
        IEnumerable<OtherRound> rounds,
        IEnumerable<SeenDrill> seen)
    {
        var inRounds = rounds.Count(WasShownIn);
        var inShortInterviews = seen.Count(asked => asked.Mock == slug && Matches(asked.Question, asked.Run));
        return inRounds + inShortInterviews;

        bool WasShownIn(OtherRound other) => bank.Scripts.FindMock(slug, other.Snapshot) is { } mock
            && other.Answered.Select(mock.FindPrompt).Any(asked => Matches(asked?.Question, asked?.Run));

        bool Matches(string? question, string? run) =>
            question == prompt.Question || (run is not null && run == prompt.Run);
    }
}
