using Interview.Questions.Mocks;

namespace Interview.Mocks.Sessions;

/// <summary>The planned durations of a mock interview's stages.</summary>
public static class StageDurations
{
    /// <summary>How long an interview can last, in minutes.</summary>
    public static readonly IReadOnlyList<int> Lengths = [25, 45, 60];

    /// <summary>A stage's duration, scaled if the interview is longer or shorter than its file specifies.</summary>
    public static TimeSpan GetPlanned(MockInterview mock, MockSession session, MockStage stage) =>
        TimeSpan.FromMinutes((double)stage.Minutes * session.Minutes / mock.Minutes);
}
