using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions.Reading;

namespace Interview.Exchange.Items;

/// <summary>Tags with a meaning for the bank: <c>topic:replication/quorum</c>, <c>level:3</c>.</summary>
public static class Label
{
    internal const string Topic = "topic:";
    public const string Level = "level:";
    internal const string Points = QuestionReader.Points + ":";
    internal const string Minutes = QuestionReader.Minutes + ":";
    internal const string TeamTopic = QuestionReader.TeamTopic + ":";
    internal const string KeepOrder = QuestionReader.KeepOrder;

    private static readonly ImmutableArray<string> Prefixes = [Topic, Level, Points, Minutes, TeamTopic];

    /// <summary>Returns the tag for a value, or nothing if there is no value.</summary>
    internal static string[] For(string label, object? value) =>
        value is null or "" ? [] : [FormattableString.Invariant($"{label}{value}")];

    /// <summary>Returns the tags for another program's settings. One point is the default, so it gets no tag.</summary>
    internal static IEnumerable<string> ForSettings(string? shuffle, string? points = null)
    {
        var hasPoints = double.TryParse(points, CultureInfo.InvariantCulture, out var number)
            && number is >= QuestionReader.MinPoints and <= QuestionReader.MaxPoints and not 1;
        var tags = new List<string>();
        if (hasPoints)
        {
            tags.AddRange(For(Points, number));
        }

        if (shuffle?.Trim().ToLowerInvariant() is "false" or "0" or "no")
        {
            tags.Add(KeepOrder);
        }

        return tags;
    }

    /// <summary>Returns the value of the first tag with a prefix, or null if there is none.</summary>
    internal static string? Find(ImmutableArray<string> tags, string label) =>
        tags.FirstOrDefault(tag => tag.StartsWith(label, StringComparison.Ordinal))?[label.Length..];

    /// <summary>Returns the tags that have no special meaning for the bank.</summary>
    internal static IEnumerable<string> Free(ImmutableArray<string> tags) => tags.Where(tag =>
        tag != KeepOrder && !Prefixes.Any(prefix => tag.StartsWith(prefix, StringComparison.Ordinal)));
}
