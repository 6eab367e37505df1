using Interview.Data;

namespace Interview.Web.Features.Content;

/// <summary>Looks for changed content every few seconds.</summary>
internal sealed partial class ContentRounds(LiveContent content, TimeProvider time, ILogger<ContentRounds> log)
    : Rounds(TimeSpan.FromSeconds(10), time)
{
    /// <inheritdoc/>
    protected override Task Round(CancellationToken cancel) => Task.Run(content.Refresh, cancel);

    /// <inheritdoc/>
    protected override void LogFailure(Exception reason) => LogUnread(reason);

    [LoggerMessage(LogLevel.Warning, "The content couldn't be read again. The last good one stays.")]
    private partial void LogUnread(Exception reason);
}
