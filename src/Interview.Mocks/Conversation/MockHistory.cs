using Interview.Mocks.Sessions;

namespace Interview.Mocks.Conversation;

/// <summary>Tracks what a candidate has seen of a mock, in other sessions and in short mocks.</summary>
internal static class MockHistory
{
    /// <summary>Drills are matched by title or run, because the mock may have been edited in between.</summary>
    public static int CountSessionsWith(MockState state, int drill)
    {
        var slug = state.Mock.Slug;
        var prompt = state.GetDrill(drill);
        return state.Session.OtherSessions.Count(WasShownIn)
            + state.Session.SeenDrills.Count(asked => asked.Mock == slug && Matches(asked.Question, asked.Run));

        bool WasShownIn(OtherSession other) => state.Bank.Scripts.FindMock(slug, other.Snapshot) is { } mock
            && other.Answered.Select(mock.FindPrompt).Any(asked => Matches(asked?.Question, asked?.Run));

        bool Matches(string? question, string? run) =>
            question == prompt.Question || (run is not null && run == prompt.Run);
    }
}
