using Interview.Data.Mocks;
using Interview.Playback.Formatting;

namespace Interview.Web.Interviews;

/// <summary>Explains why a command on a mock interview was refused.</summary>
internal static class MockRefusals
{
    public static string Describe(MockOutcome refusal) => refusal switch
    {
        MockOutcome.WrongRole => "Only your partner can do that.",
        MockOutcome.WrongState => "That isn't possible at this point in the interview.",
        MockOutcome.Ended => "Not sent: this interview has already ended.",
        MockOutcome.InvalidText => $"Enter 1 to {Numbers.FormatCount(MockSessions.MaxMessageLength)} characters.",
        MockOutcome.TooManyEvents => "This interview has reached its message limit. Start a new one to continue.",
        _ => "This interview is no longer available.",
    };

    /// <summary>Creates the response to a refused event. The room shows its text.</summary>
    public static IResult ToConflict(MockOutcome refusal) =>
        TypedResults.Text(Describe(refusal), statusCode: StatusCodes.Status409Conflict);
}
