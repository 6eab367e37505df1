using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Questions;

namespace Interview.Web.Interviews.Solo;

internal static class SoloSessionExtensions
{
    /// <summary>Starts a session without a partner, and returns its ID.</summary>
    public static async Task<Guid> StartSolo(
        this MockSessions sessions,
        QuestionBank bank,
        Guid user,
        string mock,
        InterviewLevel level,
        int minutes,
        SoloMode mode = SoloMode.Alone)
    {
        var id = await sessions.Create(user, mock, level, minutes, partner: null);
        await sessions.Add(user, id, session =>
        {
            // A match can name a mock that the bank has lost since. Its page then says so.
            if (MockState.Of(bank, session) is not { } state)
            {
                return [];
            }

            if (mode == SoloMode.Alone)
            {
                // Train the question matcher in the background while the candidate reads the task.
                _ = Task.Run(state.Script.Learn, CancellationToken.None);
            }

            return SoloMock.Start(state, mode);
        });
        return id;
    }
}
