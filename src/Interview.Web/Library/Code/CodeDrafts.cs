using System.Text.Json;
using Interview.Data.Drafts;
using Interview.Questions.Kinds.Code;
using Interview.Web.Library.Questions;
using Interview.Web.Shared.Drafts;

namespace Interview.Web.Library.Code;

/// <summary>Server-side access to the code drafts that the browser autosaves.</summary>
internal sealed class CodeDrafts(FormDrafts drafts)
{
    private const string Field = "code";

    /// <summary>The code of a learner's draft, or null.</summary>
    public async Task<string?> Find(Guid user, CodeQuestion exercise, CancellationToken cancel)
    {
        var draft = await drafts.Find(user, GetDraftName(exercise), cancel);
        if (draft.Text.Length == 0)
        {
            return null;
        }

        var fields = JsonSerializer.Deserialize<Dictionary<string, string[]>>(draft.Text)!;
        return fields.GetValueOrDefault(Field)?.FirstOrDefault();
    }

    /// <summary>Replaces a learner's draft.</summary>
    public async Task Write(Guid user, CodeQuestion exercise, string code)
    {
        var text = DraftEndpoints.SerializeFields(new(StringComparer.Ordinal) { [Field] = [code] });
        var name = GetDraftName(exercise);
        var draft = await drafts.Find(user, name);
        await drafts.Write(user, name, draft with { Text = text });
    }

    /// <summary>Matches the key of an unnamed <c>FormDraft</c>: the page's path and a <c>#</c>.</summary>
    private static string GetDraftName(CodeQuestion exercise) => $"{QuestionUrls.Get(exercise)}#";
}
