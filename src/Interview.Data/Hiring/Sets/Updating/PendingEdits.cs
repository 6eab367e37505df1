using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>A set's draft, compared with its newest open test.</summary>
/// <param name="Tests">The open tests that have the same version as the newest, oldest first.</param>
/// <param name="Questions">The team's questions that have a new text, even if candidates wouldn't notice.</param>
/// <param name="Edits">The edits that candidates would notice.</param>
internal sealed record PendingEdits(
    QuestionSetRow Set,
    List<AssessmentRow> Tests,
    SnapshotBuilder Draft,
    RowComparison Rows,
    List<QuestionEdit> Questions,
    ImmutableArray<SetEdit> Edits)
{
    public string Basis => LinkKey.Hash(
        $"{Tests[0].GetCurrentVersion()} {Edits.Length} {Set.Draft} "
        + string.Concat(Questions.Select(question => question.After.ContentHash)));

    /// <summary>Whether an edit gives later candidates their own ranking, whatever earlier ones were asked.</summary>
    public bool IsSeparate => Edits.Any(edit => edit.Effect == EditEffect.Separate);

    /// <summary>Whether everyone's total changes, because of new points or a removed question.</summary>
    public bool RescoresRows => Edits.Any(edit => edit is { Effect: EditEffect.Rescored, QuestionId: null });

    /// <summary>Returns a test's terms after the update. It keeps its time limit unless the set's was edited.</summary>
    public AssessmentTerms GetTerms(AssessmentRow test)
    {
        var minutes = Rows.Draft.Definition.Minutes;
        return minutes == Rows.Live.Definition.Minutes ? test.Terms : test.Terms with { Minutes = minutes };
    }

    /// <summary>Includes only the team's edits. The bank's texts and the draws' pools stay as they were.</summary>
    public SetSnapshot BuildComparableSnapshot()
    {
        var kept = Rows.Live.Items.Where(item => !Rows.Removed.Exists(row => row.Part.IsQuestion(item.Question)));
        return Rows.Draft with { Items = [.. kept.Select(UpdateItem)] };
    }

    private SnapshotItem UpdateItem(SnapshotItem item)
    {
        var hash = Questions.Find(edit => edit.Before.Id == item.Question)?.After.ContentHash ?? item.ContentHash;
        var row = Rows.FindKept(item.Question);
        var current = row is null ? item : Rows.Draft.Items.First(other => other.Question == row.Question);
        return current with { ContentHash = hash };
    }
}
