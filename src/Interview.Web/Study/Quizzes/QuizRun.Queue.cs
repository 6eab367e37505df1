namespace Interview.Web.Study.Quizzes;

/// <content>Runs events one at a time, because they can arrive while an earlier one waits for the database.</content>
public sealed partial class QuizRun
{
    /// <summary>If a save takes this long, the learner gets the time back, which moves the deadline.</summary>
    private static readonly TimeSpan MinOutage = TimeSpan.FromSeconds(10);

    private Task _lastEnqueued = Task.CompletedTask;

    /// <summary>When the running event reached this node.</summary>
    private DateTimeOffset _receivedAt;

    private Task EnqueueAnswer(int index, Func<Task> work)
    {
        var isExamStalledOnItem = IsExam && _retries.IsSlow && index == Index;
        if (!isExamStalledOnItem)
        {
            return Enqueue(index, work);
        }

        // The question is still on screen, so its answer counts even if a click on Next is waiting ahead of it.
        return Enqueue(() =>
        {
            if (index != Index)
            {
                Show(index);
            }

            return work();
        });
    }

    /// <summary>Drops work meant for an item that's no longer shown.</summary>
    private Task Enqueue(int index, Func<Task> work) => Enqueue(() =>
    {
        if (index != Index || IsFinished)
        {
            return Task.CompletedTask;
        }

        return work();
    });

    private Task Enqueue(Func<Task> work)
    {
        _lastEnqueued = RunAfter(_lastEnqueued, work, time.GetUtcNow());
        return _lastEnqueued;
    }

    private async Task RunAfter(Task previous, Func<Task> work, DateTimeOffset receivedAt)
    {
        // The earlier event reports its own failure, which must not stop this one.
        await previous.ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        _receivedAt = receivedAt;
        await work();
        if (IsExam && time.GetUtcNow() - receivedAt >= MinOutage)
        {
            var current = await _retries.Run(() => sessions.Find(user, Session.Id));
            ExtendDeadline(current?.Deadline);
        }
    }
}
