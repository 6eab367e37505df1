using Interview.Data.Mocks;
using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Mocks;

/// <summary>Waits for change notifications from a mock interview.</summary>
internal static class Follower
{
    /// <summary>Long enough for a busy machine.</summary>
    public static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(2);

    /// <summary>Makes a change and asserts that the candidate is notified.</summary>
    public static Task AssertNotified(MockSessions sessions, Round state, Func<Task> change) =>
        AssertNotified(sessions, state.Candidate, state.Id, change);

    /// <summary>Makes a change and asserts that the given person is notified.</summary>
    public static async Task AssertNotified(MockSessions sessions, Guid person, Guid id, Func<Task> change)
    {
        await using var numbers = sessions.WatchChanges(person, id, Learner.Cancel).GetAsyncEnumerator(Learner.Cancel);
        Assert.True(await numbers.MoveNextAsync());
        var before = numbers.Current;
        var next = numbers.MoveNextAsync().AsTask();

        await change();

        Assert.True(await next.WaitAsync(WaitTimeout, Learner.Cancel));
        Assert.True(numbers.Current > before, $"{numbers.Current} came after {before}.");
    }
}
