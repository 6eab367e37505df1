using System.Collections.Immutable;

namespace Interview.Exchange.Items;

/// <summary>Tags with a meaning for the bank: <c>topic:replication/quorum</c>, <c>level:3</c>.</summary>
internal static class Label
{
    public const string Topic = "topic:";
    public const string Level = "level:";

    /// <summary>Returns the value of the first tag with a prefix, or null if there is none.</summary>
    public static string? Find(ImmutableArray<string> tags, string label) =>
        tags.FirstOrDefault(tag => tag.StartsWith(label, StringComparison.Ordinal))?[label.Length..];

    /// <summary>Returns the tags other than topic and level.</summary>
    public static IEnumerable<string> Free(ImmutableArray<string> tags) => tags.Where(tag =>
        !tag.StartsWith(Topic, StringComparison.Ordinal) && !tag.StartsWith(Level, StringComparison.Ordinal));
}
