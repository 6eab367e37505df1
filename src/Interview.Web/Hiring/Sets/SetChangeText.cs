using Interview.Data.Teams.Sets;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring.Sets;

/// <summary>A difference between two versions of a question set, as a sentence.</summary>
internal static class SetChangeText
{
    public static string Describe(SetChange change, SetPartLabels labels) => change switch
    {
        PartChange part => Describe(part, labels),
        SectionChange section => Describe(section),
        OrderChange { Section: { } title } => $"{title}: the questions were reordered.",
        OrderChange => "The sections were reordered.",
        ExclusionChange exclusion => Describe(exclusion, labels),
        _ => "",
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
            $"New section: {added.Title}, {FormatMinutes(added)}, shuffled.",
        { Before: null, After: { } added } => $"New section: {added.Title}, {FormatMinutes(added)}.",
        { Before: { } removed, After: null } => $"Removed section: {removed.Title}, {FormatMinutes(removed)}.",
        { Before: { } before, After: { } after } =>
            $"{after.Title}: {string.Join(", ", ListDifferences(before, after))}.",
        _ => "",
    };

    private static string FormatMinutes(SetSection section) =>
        section.Minutes == 1 ? "1 minute" : $"{section.Minutes} minutes";

    private static IEnumerable<string> ListDifferences(SetSection before, SetSection after)
    {
        if (before.Title != after.Title)
        {
            yield return $"renamed from {before.Title}";
        }

        if (before.Minutes != after.Minutes)
        {
            yield return $"{FormatMinutes(after)} instead of {before.Minutes}";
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
