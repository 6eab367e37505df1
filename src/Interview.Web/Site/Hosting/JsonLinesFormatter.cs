using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace Interview.Web.Site.Hosting;

/// <summary>Writes each log event as a line of JSON, with its trace.</summary>
internal sealed class JsonLinesFormatter() : ConsoleFormatter(FormatterName)
{
    /// <summary>The value of <c>Logging:Console:FormatterName</c> that turns it on.</summary>
    public const string FormatterName = "json-lines";

    private static readonly JsonSerializerOptions JsonOptions = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <inheritdoc/>
    public override void Write<TState>(
        in LogEntry<TState> logEntry, IExternalScopeProvider? scopeProvider, TextWriter textWriter)
    {
        var line = new JsonLogLine(
            DateTimeOffset.UtcNow,
            $"{logEntry.LogLevel}",
            logEntry.Category,
            logEntry.EventId.Name,
            logEntry.Formatter(logEntry.State, logEntry.Exception),
            Activity.Current?.TraceId.ToHexString(),
            logEntry.Exception?.ToString());
        textWriter.WriteLine(JsonSerializer.Serialize(line, JsonOptions));
    }

    /// <summary>Uses the same format for a line that bypasses the logger.</summary>
    public static string Format(LogLevel level, string category, string message) => JsonSerializer.Serialize(
        new JsonLogLine(
            DateTimeOffset.UtcNow, $"{level}", category, Event: null, message, TraceId: null, Exception: null),
        JsonOptions);

    private sealed record JsonLogLine(
        DateTimeOffset At,
        string Level,
        string Category,
        string? Event,
        string Message,
        string? TraceId,
        string? Exception);
}
