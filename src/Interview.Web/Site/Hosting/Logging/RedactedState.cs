using System.Collections;

namespace Interview.Web.Site.Hosting.Logging;

/// <summary>The text and the named values of a log entry or a scope, without the keys of private links.</summary>
/// <remarks>It's redacted when it's read, because each request begins a scope that usually no one reads.</remarks>
internal sealed class RedactedState(object? state, Func<string?> format) : IReadOnlyList<KeyValuePair<string, object?>>
{
    /// <inheritdoc/>
    public int Count => Values.Count;

    private List<KeyValuePair<string, object?>> Values =>
        field ??= [.. (state as IEnumerable<KeyValuePair<string, object?>> ?? []).Select(Redact)];

    /// <inheritdoc/>
    public KeyValuePair<string, object?> this[int index] => Values[index];

    /// <inheritdoc/>
    public IEnumerator<KeyValuePair<string, object?>> GetEnumerator() => Values.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <inheritdoc/>
    public override string ToString() => LinkRedactor.Redact(format() ?? "");

    /// <summary>A value without a key keeps its type.</summary>
    private static KeyValuePair<string, object?> Redact(KeyValuePair<string, object?> pair)
    {
        var text = pair.Value?.ToString() ?? "";
        var redacted = LinkRedactor.Redact(text);
        return redacted == text ? pair : new(pair.Key, redacted);
    }
}
