using System.Globalization;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>Pairs the rows of a test with those of its set's draft, and lists the edits besides texts.</summary>
internal sealed class RowComparison
{
    public RowComparison(SetSnapshot live, SetSnapshot draft)
    {
        Live = live;
        Draft = draft;
        Removed = live.ListRows();
        foreach (var row in draft.ListRows())
        {
            var match = Removed.Find(other => IsSameRow(other.Part, row.Part));
            if (match is null)
            {
                Added.Add(row);
            }
            else
            {
                Removed.Remove(match);
                Kept.Add((match, row));
            }
        }
    }

    /// <summary>What a candidate gets who starts now.</summary>
    public SetSnapshot Live { get; }

    public SetSnapshot Draft { get; }

    /// <summary>The rows that both have, in the draft's order.</summary>
    public List<(SnapshotRow Before, SnapshotRow After)> Kept { get; } = [];

    public List<SnapshotRow> Added { get; } = [];

    public List<SnapshotRow> Removed { get; }

    /// <summary>Returns the draft's row for one of the test's fixed questions, or null.</summary>
    public FixedPart? FindKept(string question) =>
        Kept.Where(pair => pair.Before.Part.IsQuestion(question))
            .Select(pair => pair.After.Part as FixedPart)
            .FirstOrDefault();

    public IEnumerable<SetEdit> ListEdits()
    {
        foreach (var row in Removed)
        {
            var effect = row.Part is DrawnPart ? EditEffect.Separate : EditEffect.Rescored;
            yield return new SetEdit(effect, Title: null, "Removed") { Part = row.Part };
        }

        foreach (var row in Added)
        {
            yield return new SetEdit(EditEffect.Separate, Title: null, "Added") { Part = row.Part, IsNew = true };
        }

        foreach (var (before, after) in Kept.Where(pair => !pair.Before.Points.Equals(pair.After.Points)))
        {
            if (after.Part is DrawnPart || Draft.Items.Any(item => after.Part.IsQuestion(item.Question)))
            {
                var points = new TextChange(FormatPoints(before), FormatPoints(after));
                yield return new SetEdit(EditEffect.Rescored, Title: null, "") { Part = after.Part, Texts = [points] };
            }
        }

        if (HasNewLayout())
        {
            yield return new SetEdit(EditEffect.Comparable, "Order or sections", "Changed");
        }

        if (HasNewExclusions())
        {
            yield return new SetEdit(EditEffect.Separate, "Questions that are kept apart", "Changed");
        }
    }

    private static string FormatPoints(SnapshotRow row) =>
        string.Create(CultureInfo.InvariantCulture, $"Points: {row.Points}");

    private static bool IsSameRow(SetPart before, SetPart after)
    {
        if (before is FixedPart oldPart && after is FixedPart newPart)
        {
            return oldPart.Question == newPart.Question
                || (oldPart.CopyOf ?? oldPart.Question) == (newPart.CopyOf ?? newPart.Question);
        }

        return before with { Points = after.Points, Minutes = after.Minutes } == after;
    }

    private static List<(string Title, bool IsShuffled)> ListSectionsByRow(SetSnapshot set) =>
    [
        .. set.Definition.Sections
            .SelectMany(section => section.Parts, (section, _) => (section.Title, section.IsShuffled)),
    ];

    private bool HasNewLayout()
    {
        var oldSections = ListSectionsByRow(Live);
        var newSections = ListSectionsByRow(Draft);
        var order = Kept.ConvertAll(pair => pair.Before.Index);
        return !order.SequenceEqual(order.Order())
            || Kept.Exists(pair => oldSections[pair.Before.Index] != newSections[pair.After.Index]);
    }

    /// <summary>Exclusion groups matter only to draws. A copy counts as the question that it replaced.</summary>
    private bool HasNewExclusions()
    {
        return Kept.Exists(pair => pair.After.Part is DrawnPart) && !ListGroups(Live).SetEquals(ListGroups(Draft));

        HashSet<string> ListGroups(SetSnapshot set) => set.Definition.Apart
            .Select(group => group.Select(id => FindKept(id)?.Question ?? id).Distinct(StringComparer.Ordinal))
            .Where(group => group.Skip(1).Any())
            .Select(group => string.Join(' ', group.Order(StringComparer.Ordinal)))
            .ToHashSet(StringComparer.Ordinal);
    }
}
