using System.Runtime.CompilerServices;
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
        await WaitBriefly(work);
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

    /// <summary>Waits until the work ends or one retry interval has passed. It never throws.</summary>
    private ConfiguredTaskAwaitable WaitBriefly(Task work) => work.WaitAsync(RetryInterval, time)
        .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

    private async Task<T> RunWithRetries<T>(Func<Task<T>> call)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await call();
            }
            catch (Exception reason) when (attempt < MaxAttempts && DatabaseUnavailableException.IsCauseOf(reason))
            {
                await Task.Delay(RetryInterval, time);
            }
        }
    }
}
