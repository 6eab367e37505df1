using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;

namespace Interview.Data.Tests.Shortcuts;

/// <summary>Sets up a team's data through the methods that its pages call.</summary>
internal static class TeamShortcuts
{
    private static readonly SetDraft Empty = new("", new SetDefinition([], []));
    private static readonly InvitationChangeOptions Unconfirmed = new(CanEmail: true, MayShortenDeadlines: false);

    /// <summary>Opens a set, and replaces its draft.</summary>
    public static async Task<Result<SetSaveResult>> Save(
        this QuestionSets sets,
        Guid user,
        Guid team,
        Guid set,
        string title,
        SetDefinition draft,
        CancellationToken cancel = default)
    {
        var stored = await sets.Find(user, team, set, cancel);
        var basis = stored is null ? Empty : new SetDraft(stored.Title, stored.Draft);
        return await sets.Merge(user, team, set, basis, new SetDraft(title, draft), cancel);
    }

    /// <summary>Creates a test from a published version.</summary>
    public static Task<Result<Guid>> Create(
        this Assessments assessments,
        Guid user,
        Guid team,
        Guid set,
        int version,
        AssessmentTerms terms,
        CancellationToken cancel = default) =>
        assessments.PublishAndCreate(user, team, new(Empty, terms) { SetId = set, Version = version }, cancel);

    /// <summary>Changes a test's terms on a site with a mail server, unless that shortens a deadline.</summary>
    public static Task<Result<List<SavedInvitationChange>>> UpdateTerms(
        this Assessments tests, Guid user, Guid team, Guid test, AssessmentTerms terms, CancellationToken cancel) =>
        tests.UpdateTerms(user, team, test, terms, Unconfirmed, cancel);

    /// <summary>Changes an invitation on a site with a mail server, unless that shortens its deadline.</summary>
    public static Task<Result<List<SavedInvitationChange>>> UpdateInvitation(
        this Candidates candidates,
        Guid user,
        Guid team,
        Guid candidate,
        int? extraMinutes,
        DateTimeOffset? deadline,
        CancellationToken cancel) =>
        candidates.UpdateInvitation(user, team, candidate, extraMinutes, deadline, Unconfirmed, cancel);

    /// <summary>Invites people without an email, even if they're already invited.</summary>
    public static async Task<Result<IReadOnlyList<CandidateLink>>> InviteAll(
        this IdempotentInvitations invitations,
        Guid user,
        Guid team,
        Guid assessment,
        IReadOnlyList<NewCandidate> people,
        CancellationToken cancel)
    {
        var result = await invitations.Invite(user, team, assessment, new(people) { InvitesAgain = true }, cancel);
        return result.Map(answer => answer.Links!);
    }

    /// <summary>Grades the first answer that waits for the member.</summary>
    public static async Task<Result<Done>> GradeNext(
        this BlindGrading grading, Guid user, Guid team, Guid assessment, RubricGrade grade, CancellationToken cancel)
    {
        var questions = await grading.ListByQuestion(user, team, assessment, cancel);
        var next = questions!.SelectMany(question => question.Answers).First(answer => answer.Own is null);
        return await grading.SaveGrade(user, team, assessment, next.Attempt, grade, cancel);
    }

    public static Task<Result<Guid>> Start(
        this AssessmentSeats seats, string key, Guid browser, CancellationToken cancel) =>
        seats.Start(key, browser, extraMinutes: 0, cancel);
}
