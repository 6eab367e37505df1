using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Learning;

/// <summary>Keeps a checkpoint of each learner's old answers in memory, so that only recent answers are read.</summary>
/// <typeparam name="TState">The aggregated state. It's shared between requests, so it must be immutable.</typeparam>
/// <param name="getSize">Counts a state's entries, each of a few hundred bytes.</param>
public sealed class AnswerProjection<TState>(AnswerLog log, TimeProvider time, Func<TState, int> getSize) : IDisposable
{
    private const int MaxSize = 400_000;

    /// <summary>A day, plus the widest gap between time zones: an older answer is never one of today's.</summary>
    private const int RecentHours = 52;

    private readonly MemoryCache _checkpoints = new(new MemoryCacheOptions { SizeLimit = MaxSize });

    /// <summary>Gets the state after a learner's old answers, and the answers that follow, oldest first.</summary>
    /// <param name="inputs">Everything else that the state depends on. If it changes, the state is rebuilt.</param>
    /// <param name="empty">The state before any answer.</param>
    /// <param name="apply">Returns a new state with more answers.</param>
    public async Task<(TState State, AnswerBatch Recent)> Read(
        Guid user,
        object inputs,
        TState empty,
        Func<TState, AnswerBatch, TState> apply,
        CancellationToken cancel = default)
    {
        // The revision is read first, so that a concurrent change invalidates what is built here.
        var recentCutoff = time.GetNow().AddHours(-RecentHours);
        if (await log.GetRevision(user) is not { } revision)
        {
            _checkpoints.Remove(user);
            return (empty, new AnswerBatch([], []));
        }

        var initial = new Checkpoint((revision, inputs), DateTimeOffset.UnixEpoch, empty);
        var saved = _checkpoints.Get<Checkpoint>(user);
        var start = initial;
        if (saved is not null && saved.Key.Equals(initial.Key) && saved.End <= recentCutoff)
        {
            start = saved;
        }

        var range = await log.ReadFrom(user, start.End, cancel);
        if (range.LacksFirstTry && start != initial)
        {
            start = initial;
            range = await log.ReadFrom(user, start.End, cancel);
        }

        var (end, count) = range.FindSettled(recentCutoff);
        if (count == 0)
        {
            return (start.State, new AnswerBatch(range.Answers, range.Sittings));
        }

        var state = apply(start.State, new AnswerBatch(range.Answers[..count], range.Sittings));
        var options = new MemoryCacheEntryOptions { Size = getSize(state), SlidingExpiration = TimeSpan.FromDays(2) };
        _checkpoints.Set(user, new Checkpoint(start.Key, end, state), options);
        return (state, new AnswerBatch(range.Answers[count..], range.Sittings));
    }

    /// <inheritdoc/>
    public void Dispose() => _checkpoints.Dispose();

    private sealed record Checkpoint(object Key, DateTimeOffset End, TState State);
}
