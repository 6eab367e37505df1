using Interview.Data.Mocks;
using Interview.Data.Tests.Sessions;

namespace Interview.Data.Tests.Mocks;

/// <summary>Somebody who waits for the next change of a mock interview.</summary>
internal static class Follower
{
    /// <summary>A machine that does other work too may take its time.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>The candidate follows while something changes, and hears of it.</summary>
    public static Task Hears(MockSessions sessions, Round round, Func<Task> change) =>
        Hears(sessions, round.Candidate, round.Id, change);

    /// <summary>A person follows while something changes, and hears of it.</summary>
    public static async Task Hears(MockSessions sessions, Guid person, Guid id, Func<Task> change)
    {
        await using var numbers = sessions.WatchChanges(person, id, Learner.Cancel).GetAsyncEnumerator(Learner.Cancel);
        Assert.True(await numbers.MoveNextAsync());
        var before = numbers.Current;
        var next = numbers.MoveNextAsync().AsTask();

        await change();

        Assert.True(await next.WaitAsync(Patience, Learner.Cancel));
        Assert.True(numbers.Current > before, $"{numbers.Current} came after {before}.");
    }
}
