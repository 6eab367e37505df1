using Interview.Data;

namespace Interview.Web.Study.Quizzes;

/// <summary>Retries a call while the database is unreachable, and notifies the page when it's slow.</summary>
internal sealed class DatabaseRetryPolicy(TimeProvider time)
{
    /// <summary>Ten minutes in total.</summary>
    private const int MaxAttempts = 300;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(2);

    /// <summary>Whether a call has taken long enough that the page should show a notice.</summary>
    public bool IsSlow { get; private set; }

    /// <summary>Called when <see cref="IsSlow"/> becomes true.</summary>
    public Action? Slowed { get; set; }

    /// <summary>Runs an idempotent call, retrying while the database is unreachable.</summary>
    public async Task<T> Run<T>(Func<Task<T>> call)
    {
        var work = RunWithRetries(call);
        await ((Task)work).WaitAsync(RetryInterval, time).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        if (!work.IsCompleted)
        {
            IsSlow = true;
            Slowed?.Invoke();
        }

        try
        {
            return await work;
        }
        finally
        {
            IsSlow = false;
        }
    }

    private async Task<T> RunWithRetries<T>(Func<Task<T>> call)
    {
        for (var tries = 1; ; tries++)
        {
            try
            {
                return await call();
            }
            catch (Exception reason) when (tries < MaxAttempts && DatabaseUnavailableException.IsCauseOf(reason))
            {
                await Task.Delay(RetryInterval, time);
            }
        }
    }
}
