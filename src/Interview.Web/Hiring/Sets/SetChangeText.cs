using Interview.Data.Hiring.Sets;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring.Sets;

/// <summary>A difference between two versions of a question set, as a sentence.</summary>
internal static class SetChangeText
{
    /// <summary>Describes the changes. The sections' minutes add up to one change of the time limit.</summary>
    public static List<string> DescribeAll(IReadOnlyList<SetChange> changes, SetPartLabels labels)
    {
        var lines = changes.Select(change => Describe(change, labels)).Where(line => line.Length > 0).ToList();
        var minutes = changes.OfType<SectionChange>()
            .Sum(change => (change.After?.Minutes ?? 0) - (change.Before?.Minutes ?? 0));
        if (minutes != 0)
        {
            var direction = minutes > 0 ? "longer" : "shorter";
            lines.Add($"The time limit is {Numbers.Pluralize(Math.Abs(minutes), "minute")} {direction}.");
        }

        return lines;
    }

    private static string Describe(SetChange change, SetPartLabels labels) => change switch
    {
        PartChange part => Describe(part, labels),
        SectionChange section => Describe(section),
        OrderChange { Section: { } title } => $"{title}: the questions were reordered.",
        OrderChange => "The sections were reordered.",
        ExclusionChange exclusion => Describe(exclusion, labels),
    };

    private static string Describe(ExclusionChange change, SetPartLabels labels)
    {
        var rule = change.IsApart ? "Never asked together" : "Can be asked together again";
        var titles = change.Questions.Select(id => labels.Describe(new FixedPart(id)));
        return $"{rule}: {string.Join(", ", titles)}.";
    }

    private static string Describe(SectionChange change) => change switch
    {
        { Before: null, After: { IsShuffled: true } added } =>
            $"New section: {added.Title}, shuffled.",
        { Before: null, After: { } added } => $"New section: {added.Title}.",
        { Before: { } removed, After: null } => $"Removed section: {removed.Title}.",
        { Before: { } before, After: { } after } when ListDifferences(before, after).Any() =>
            $"{after.Title}: {string.Join(", ", ListDifferences(before, after))}.",
        _ => "",
    };

    private static IEnumerable<string> ListDifferences(SetSection before, SetSection after)
    {
        if (before.Title != after.Title)
        {
            yield return $"renamed from {before.Title}";
        }

        if (before.IsShuffled != after.IsShuffled)
        {
            yield return after.IsShuffled ? "now shuffled" : "no longer shuffled";
        }
    }

    private static string Describe(PartChange change, SetPartLabels labels) => change switch
    {
        { Before: null, After: { } added } => $"Added to {added.Section}: {labels.Describe(added.Part)}.",
        { Before: { } removed, After: null } => $"Removed from {removed.Section}: {labels.Describe(removed.Part)}.",
        { Before: { } before, After: { } after } =>
            $"{labels.Describe(after.Part)}: {DescribeDifferences(before, after, labels)}.",
        _ => "",
    };

    private static string DescribeDifferences(SetEntry before, SetEntry after, SetPartLabels labels) =>
        string.Join(", ", ListDifferences(before, after, labels));

    private static IEnumerable<string> ListDifferences(SetEntry before, SetEntry after, SetPartLabels labels)
    {
        if (before.Part != after.Part)
        {
            yield return $"was {labels.Describe(before.Part)}";
        }

        if (before.Section != after.Section)
        {
            yield return $"moved from {before.Section} to {after.Section}";
        }

        if (!before.Points.Equals(after.Points))
        {
            var unit = after.Points is 1 ? "point" : "points";
            yield return $"{Numbers.Format(after.Points)} {unit} instead of {Numbers.Format(before.Points)}";
        }

        if (before.ContentHash != after.ContentHash)
        {
            yield return "has new text";
        }
    }
}
