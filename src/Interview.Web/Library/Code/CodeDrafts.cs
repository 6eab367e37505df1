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
        if (draft.Text.Length > 0
            && JsonSerializer.Deserialize<Dictionary<string, string[]>>(draft.Text)!.GetValueOrDefault(Field)
                is [var code, ..])
        {
            return code;
        }

        return null;
    }

    /// <summary>Replaces a learner's draft.</summary>
    public async Task Write(Guid user, CodeQuestion exercise, string code)
    {
        var text = DraftEndpoints.SerializeFields(new(StringComparer.Ordinal) { [Field] = [code] });
        await drafts.Write(
            user, GetDraftName(exercise), (await drafts.Find(user, GetDraftName(exercise))) with { Text = text });
    }

    private static string GetDraftName(CodeQuestion exercise) => $"{QuestionUrls.Get(exercise)}#";
}
