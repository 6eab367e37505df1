using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Questions;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Finds what candidates would get from a template or a team's set.</summary>
internal sealed class QuestionSelectionLoader(QuestionSets sets, QuestionBank bank)
{
    private const string ApprovalNeeded = "In your team, a second person approves each question set.";

    /// <summary>Selects a template.</summary>
    public static QuestionSelection FromTemplate(AssessmentTemplate template, Team team) =>
        new(template.Slug, template.Draft, template.Questions)
        {
            Error = team.ReviewsSets ? $"{ApprovalNeeded} Edit a copy of this template, and ask for approval." : null,
        };

    /// <summary>Selects a version of a set. The default is its draft, or else its latest approved version.</summary>
    public async Task<QuestionSelection?> LoadSet(Guid user, Team team, Guid id, int? version)
    {
        if (await sets.Find(user, team.Id, id) is not { } set || await sets.Check(user, team.Id, id) is not { } check)
        {
            return null;
        }

        var draft = new QuestionSelection($"{id}", new(set.Title, set.Draft), check.PossibleQuestions) { SetId = id };
        if (set.IsArchived)
        {
            return draft with { Error = new TeamRefusal.SetArchived().Message };
        }

        if (team.ReviewsSets)
        {
            version ??= set.Versions.LastOrDefault()?.Number;
        }

        if (version is not { } number)
        {
            var approvalError = team.ReviewsSets ? $"{ApprovalNeeded} This one isn't approved yet." : null;
            return draft with
            {
                Error = check.Faults is [var fault, ..] ? $"This set isn't ready. {fault.Problem}" : approvalError,
            };
        }

        return await LoadVersion(user, team, draft, number);
    }

    private async Task<QuestionSelection?> LoadVersion(
        Guid user, Team team, QuestionSelection draft, int number)
    {
        var id = draft.SetId!.Value;
        if (await sets.GetVersion(user, team.Id, id, number) is not { } published)
        {
            return null;
        }

        var draftChanges = await sets.Compare(user, team.Id, id, number, to: null);
        var isOutdated = draftChanges is not { Count: 0 };
        return draft with
        {
            Draft = new SetDraft(draft.Draft.Title, published.Definition),
            Questions = isOutdated ? [.. published.Items.Select(FindQuestion).OfType<Question>()] : draft.Questions,
            Kinds = published.ListKinds(),
            Version = number,
            IsOutdated = isOutdated,
        };

        Question? FindQuestion(SnapshotItem item) =>
            bank.FindForTeam(team, item.Question) ?? draft.Questions.FirstOrDefault(own => own.Id == item.Question);
    }
}
