using System.Collections.Immutable;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Merges a member's edits to a question with a colleague's, field by field.</summary>
/// <param name="KeepingMine">Both people's edits, with the member's text in each field that both changed.</param>
/// <param name="UsingTheirs">Both people's edits, with the colleague's text in those fields.</param>
/// <param name="HasConflict">Whether both have changed the same field.</param>
internal sealed record QuestionMerge(QuestionDraft KeepingMine, QuestionDraft UsingTheirs, bool HasConflict)
{
    /// <summary>Merges the drafts without changing them.</summary>
    /// <param name="basis">The text that the member's editor was filled with.</param>
    /// <param name="olderHashes">
    /// If the browser restored edits to an older text than that, the older text's <see cref="ListHashes"/>.
    /// </param>
    public static QuestionMerge Compute(
        QuestionDraft basis, QuestionDraft theirs, QuestionDraft mine, string[]? olderHashes = null)
    {
        var keepingMine = mine.Copy();
        var usingTheirs = theirs.Copy();
        if (basis.Form is not null && theirs.Form is not null && (mine.Form is not null || keepingMine.TryShowForm()))
        {
            var hasConflict =
                Exchange(MergedFields.InForm, basis.Form, usingTheirs.Form!, keepingMine.Form!, olderHashes);
            return new(keepingMine, usingTheirs, hasConflict);
        }

        var theirText = new QuestionNotes(theirs.GetText());
        var myText = new QuestionNotes(mine.GetText());
        var isConflict = Exchange(MergedFields.InMarkdown, new(basis.GetText()), theirText, myText, olderHashes);
        return new(ToDraft(myText, keepingMine), ToDraft(theirText, usingTheirs), isConflict);
    }

    /// <summary>Identifies the text of each field.</summary>
    public static IEnumerable<string> ListHashes(QuestionDraft draft)
    {
        var text = new QuestionNotes(draft.GetText());
        var hashes = MergedFields.InMarkdown.Select(field => field.ComputeHash(text));
        return draft.Form is { } form
            ? hashes.Concat(MergedFields.InForm.Select(field => field.ComputeHash(form)))
            : hashes;
    }

    /// <summary>Gives each side the fields that only the other changed. Returns whether both changed one.</summary>
    private static bool Exchange<T>(
        ImmutableArray<QuestionField<T>> fields, T basis, T theirs, T mine, string[]? olderHashes)
    {
        var hasConflict = false;
        foreach (var field in fields)
        {
            var loaded = field.ComputeHash(basis);
            var theirHash = field.ComputeHash(theirs);
            var myHash = field.ComputeHash(mine);
            var original = olderHashes ?? [loaded];
            if (myHash == theirHash)
            {
                continue;
            }

            if (myHash == loaded || original.Contains(myHash, StringComparer.Ordinal))
            {
                field.Copy(theirs, mine);
            }
            else if (original.Contains(theirHash, StringComparer.Ordinal))
            {
                field.Copy(mine, theirs);
            }
            else
            {
                hasConflict = true;
            }
        }

        return hasConflict;
    }

    /// <summary>A text that the merge left alone keeps its layout.</summary>
    private static QuestionDraft ToDraft(QuestionNotes merged, QuestionDraft original) =>
        merged.ToMarkdown() == new QuestionNotes(original.GetText()).ToMarkdown()
            ? original
            : new QuestionDraft(merged.ToMarkdown());
}
