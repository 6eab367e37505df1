using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Exchange;
using Interview.Questions;

namespace Interview.Web.Hiring.Sets.Files;

/// <summary>Exports question sets as folders of Markdown, which teams can keep in a Git repository.</summary>
internal sealed class SetFolders(QuestionSets sets, TeamQuestionStore questionStore, QuestionBank bank)
{
    /// <summary>
    /// Exports a set's draft and the team's own questions as a zip file. Returns null if the set doesn't exist.
    /// </summary>
    public async Task<byte[]?> Export(Guid user, Guid team, Guid set, CancellationToken cancel)
    {
        var found = await sets.Find(user, team, set, cancel);
        var teamQuestions = await questionStore.ListForTeam(user, team, cancel);
        if (found is null || teamQuestions is null)
        {
            return null;
        }

        // A file can't say that its question is retired, so another team would ask it.
        var retired = teamQuestions.Where(teamQuestion => teamQuestion.State == TeamQuestionState.Retired)
            .Select(teamQuestion => teamQuestion.Question.Id)
            .ToHashSet(StringComparer.Ordinal);
        var draft = new ImportedSet(new SetDraft(found.Title, found.Draft))
            .MapQuestions(id => retired.Contains(id) ? null : id).Draft.Definition;
        var text = new SetMarkdown(set, found.Title, draft).Serialize(new SetPartLabels(bank, teamQuestions));
        var questions = teamQuestions
            .Select(teamQuestion => teamQuestion.Question)
            .Where(question => !retired.Contains(question.Id))
            .Where(question => draft.MayAsk(question) || IsInExclusionGroup(draft, question))
            .Select(question => KeyValuePair.Create(SetMarkdown.GetPath(question.Id), question.Source));
        using var zip = new MemoryStream();
        MarkdownFolder.Write(questions.Prepend(KeyValuePair.Create(SetMarkdown.FileName, text)), zip);
        return zip.ToArray();
    }

    private static bool IsInExclusionGroup(SetDefinition set, Question question) =>
        set.Apart.Any(group => group.Contains(question.Id, StringComparer.Ordinal));
}
