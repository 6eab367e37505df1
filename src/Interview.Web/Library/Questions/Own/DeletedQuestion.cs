using Interview.Data.Bookmarks;
using Interview.Data.Questions;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Library.Search;

namespace Interview.Web.Library.Questions.Own;

/// <summary>A snapshot of a just-deleted question, for undoing the deletion.</summary>
/// <param name="IsBookmarked">Whether it was bookmarked.</param>
/// <param name="Note">The note on it; empty where there was none.</param>
internal sealed record DeletedQuestion(Question Question, bool IsBookmarked, string Note)
{
    private const string On = "on";

    private string Item => SearchEntry.QuestionPrefix + Question.Id;

    /// <summary>The fields of the form that undoes the deletion.</summary>
    public IEnumerable<(string Name, string Value)> Fields =>
        [("text", Question.Source), ("bookmark", IsBookmarked ? On : ""), ("note", Note)];

    /// <summary>Deletes a question, along with its bookmark and note.</summary>
    public static async Task<DeletedQuestion> Delete(
        OwnQuestions own, SavedItemStore items, Guid user, Question question)
    {
        var deleted = new DeletedQuestion(question, IsBookmarked: false, Note: "");
        var saved = (await items.ListForUser(user)).FirstOrDefault(item => item.Item == deleted.Item);
        var notes = await items.GetNotes(user, [deleted.Item]);
        await own.Delete(user, [question.Id]);

        // The snapshot has no bookmark or note yet, so saving it clears both.
        await deleted.SaveBookmarkAndNote(items, user);
        return deleted with
        {
            IsBookmarked = saved is { IsBookmarked: true },
            Note = notes.GetValueOrDefault(deleted.Item, ""),
        };
    }

    /// <summary>Parses its <c>Fields</c>. Returns null if they don't contain a question.</summary>
    public static DeletedQuestion? Parse(OwnQuestions own, string id, string text, string? bookmark, string? note)
    {
        var question = own.Parse(id, text).Question;
        if (question is null or CodeQuestion)
        {
            return null;
        }

        return new DeletedQuestion(question, bookmark == On, note ?? "");
    }

    /// <summary>Restores the question, with its bookmark and note.</summary>
    public async Task<Result<Done>> Undo(OwnQuestions own, SavedItemStore items, Guid user)
    {
        var result = await own.Add(user, [Question]);
        if (result is Done)
        {
            await SaveBookmarkAndNote(items, user);
        }

        return result;
    }

    private async Task SaveBookmarkAndNote(SavedItemStore items, Guid user)
    {
        await items.Bookmark(user, Item, IsBookmarked);
        await items.SaveNote(user, Item, Note);
    }
}
