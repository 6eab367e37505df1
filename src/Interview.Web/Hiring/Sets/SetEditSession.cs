using Interview.Data.Hiring.Sets;

namespace Interview.Web.Hiring.Sets;

/// <summary>One user's edits to a question set, saved in order and merged with other users' edits.</summary>
/// <param name="shown">The initial draft.</param>
/// <param name="save">Saves a changed draft, given the version that it was based on.</param>
internal sealed class SetEditSession(SetDraft shown, Func<SetDraft, SetDraft, Task<Result<SetSaveResult>>> save)
{
    private SetDraft _basis = shown;

    /// <summary>The set as the editor shows it.</summary>
    public SetDraft Draft { get; private set; } = shown;

    /// <summary>The draft that was rejected because it conflicts with another user's edit, or null.</summary>
    public SetDraft? Refused { get; private set; }

    /// <summary>Whether a save has merged in another user's changes.</summary>
    public bool IsMerged { get; private set; }

    /// <summary>Why the draft isn't saved, or null.</summary>
    public string? Problem { get; private set; }

    /// <summary>A task that completes when all changes so far have been processed.</summary>
    public Task Saving { get; private set; } = Task.CompletedTask;

    /// <summary>Applies a change immediately, and saves it after any pending saves.</summary>
    public Task Change(SetDraft changed)
    {
        Draft = changed;
        Saving = SaveAfter(Saving);
        return Saving;
    }

    private async Task SaveAfter(Task previousSave)
    {
        await previousSave;
        var sent = Draft;
        Result<SetSaveResult> result = new SetSaveResult(_basis, Refused);
        if (!SetMerge.AreEqual(sent, _basis))
        {
            result = await save(_basis, sent);
        }

        Problem = result is Refusal refusal ? $"Not saved. {refusal.Message}" : null;
        if (result is SetSaveResult saved)
        {
            ApplySaveResult(sent, saved.Stored, saved.Refused);
        }
    }

    private void ApplySaveResult(SetDraft sent, SetDraft stored, SetDraft? refused)
    {
        // Titles are stored trimmed. Keep the spaces here, because the user may still be typing.
        var theirs = stored.Title == sent.Title.Trim() ? stored with { Title = sent.Title } : stored;
        if (!SetMerge.AreEqual(theirs, sent))
        {
            IsMerged = true;
        }

        Refused = refused;
        _basis = stored;
        Draft = SetMerge.Compute(sent, Draft, theirs).Draft;
    }
}
