using Interview.Mocks.Rounds;

namespace Interview.Mocks.Conversation;

/// <summary>Tracks what a candidate has seen of a mock, in other rounds and in short mocks.</summary>
internal static class RoundHistory
{
    /// <summary>Drills are matched by title or run, because the mock may have been edited in between.</summary>
    public static int CountRoundsWith(Round round, int drill)
    {
        var slug = round.Mock.Slug;
        var prompt = round.GetDrill(drill);
        return round.Session.OtherRounds.Count(WasShownIn)
            + round.Session.SeenDrills.Count(asked => asked.Mock == slug && Matches(asked.Question, asked.Run));

        bool WasShownIn(OtherRound other) => round.Bank.Scripts.FindMock(slug, other.Snapshot) is { } mock
            && other.Answered.Select(mock.FindPrompt).Any(asked => Matches(asked?.Question, asked?.Run));

        bool Matches(string? question, string? run) =>
            question == prompt.Question || (run is not null && run == prompt.Run);
    }
}
