using System.Collections.Immutable;

namespace Interview.Web.Library.Topics;

/// <summary>The four subjects that come first wherever subjects are listed, as in the main quiz.</summary>
internal static class CoreSubjects
{
    public static ImmutableArray<string> Slugs { get; } = ["concurrency", "replication", "failures", "consensus"];

    /// <summary>Gets a sort key that puts the four first, in their order, and leaves the others as they are.</summary>
    public static int GetRank(string subject)
    {
        var index = Slugs.IndexOf(subject, 0, StringComparer.Ordinal);
        return index < 0 ? Slugs.Length : index;
    }
}
