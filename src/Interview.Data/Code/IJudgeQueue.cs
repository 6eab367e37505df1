namespace Interview.Data.Code;

/// <summary>Queues work for the code judge. Judging can take seconds, so it never runs in a transaction.</summary>
public interface IJudgeQueue
{
    /// <summary>Queues judging work and returns its result, or null if the queue is full.</summary>
    /// <param name="asker">The requesting user, or null for scoring, which users can't trigger repeatedly.</param>
    /// <param name="work">The judging. It may be canceled and restarted.</param>
    /// <param name="cancel">Cancels the work, whether it's queued or running.</param>
    Task<T?> Run<T>(Guid? asker, Func<CancellationToken, T> work, CancellationToken cancel)
        where T : class;

    /// <summary>
    /// Queues work like <see cref="Run"/>, but with priority, because the session's clock is running.
    /// </summary>
    Task<T?> RunForCandidate<T>(Guid session, Func<CancellationToken, T> work, CancellationToken cancel)
        where T : class => Run(session, work, cancel);
}
