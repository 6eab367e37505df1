using System.Text.Encodings.Web;

namespace Interview.Playback.Runs;

/// <summary>Reads and writes the query of a scenario's URL.</summary>
public static class UrlQuery
{
    /// <summary>Appends the parameters that have a value, ahead of any fragment.</summary>
    public static string Append(string url, IEnumerable<KeyValuePair<string, string?>> parameters)
    {
        var parts = url.Split('#', 2);
        foreach (var (name, value) in parameters.Where(parameter => parameter.Value is not null))
        {
            var separator = parts[0].Contains('?', StringComparison.Ordinal) ? '&' : '?';
            parts[0] += $"{separator}{UrlEncoder.Default.Encode(name)}={UrlEncoder.Default.Encode(value!)}";
        }

        return string.Join('#', parts);
    }

    /// <summary>Groups the values by name. A name without a value, as in <c>?find</c>, gets an empty one.</summary>
    public static ILookup<string, string> Parse(string? query) => (query ?? "").TrimStart('?')
        .Split('&', StringSplitOptions.RemoveEmptyEntries)
        .Select(pair => pair.Split('=', 2))
        .ToLookup(pair => Decode(pair[0]), pair => Decode(pair.ElementAtOrDefault(1) ?? ""), StringComparer.Ordinal);

    /// <summary>Parses a query, and adds each parameter of the defaults that it lacks.</summary>
    internal static ILookup<string, string> Parse(string? query, string? defaults) => Parse(query)
        .UnionBy(Parse(defaults), group => group.Key, StringComparer.Ordinal)
        .SelectMany(group => group, (group, value) => (group.Key, Value: value))
        .ToLookup(pair => pair.Key, pair => pair.Value, StringComparer.Ordinal);

    private static string Decode(string text) => Uri.UnescapeDataString(text.Replace('+', ' '));
}
