using System.Reflection;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Formats;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Shortcuts;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.QuickTests.Hiring;

/// <summary>Checks authorization on every method that accesses a team's data.</summary>
public abstract class LeakTests(Database database)
{
    /// <summary>The minimum role for each method. A viewer can remove only themselves, and is on no panel.</summary>
    private const string Lowest =
        """
        ApiKeys.Create: Owner
        ApiKeys.ListForTeam: Owner
        ApiKeys.Withdraw: Owner
        AssessmentReports.GetOverview: Viewer
        AssessmentReports.GetRanking: Viewer
        AssessmentReports.GetReport: Viewer
        AssessmentReports.GetStatistics: Viewer
        Assessments.CreatePublicLink: Curator
        Assessments.Find: Viewer
        Assessments.FindCurrent: Viewer
        Assessments.ListForSet: Viewer
        Assessments.ListForTeam: Viewer
        Assessments.ListPage: Viewer
        Assessments.PublishAndCreate: Curator
        Assessments.ReplacePublicLink: Curator
        Assessments.RevokePublicLink: Curator
        Assessments.UpdateTerms: Curator
        AttemptTimes.ListForAssessment: Viewer
        AuditLog.Export: Owner
        AuditLog.ListPage: Owner
        AuditLog.ListPageForAssessment: Owner
        AuditLog.RecordDownload: Viewer
        BlindGrading.ListByQuestion: Reviewer
        BlindGrading.ListPending: Reviewer
        BlindGrading.SaveGrade: Reviewer
        CandidateData.Delete: Curator
        CandidateDecisions.Decide: Curator
        CandidateDecisions.DecideStages: Curator
        CandidateDecisions.ListForCandidate: Viewer
        CandidateFiles.Export: Curator
        CandidateLists.FindStages: Viewer
        CandidateLists.ListPage: Viewer
        CandidateProfiles.CorrectEmail: Curator
        CandidateProfiles.Find: Viewer
        CandidateProfiles.ListForTeam: Viewer
        CandidateProfiles.ListNameConflicts: Curator
        CandidateProfiles.ListSimilar: Viewer
        CandidateProfiles.Merge: Curator
        CandidateProfiles.Rename: Curator
        CandidateResults.Find: Viewer
        CandidateResults.ListPage: Viewer
        CandidateScreens.FindForMember: Viewer
        CandidateScreens.Show: Reviewer
        CandidateScreens.ShowBoard: Reviewer
        Candidates.Extend: Curator
        Candidates.Find: Curator
        Candidates.ListForAssessment: Curator
        Candidates.ListPage: Curator
        Candidates.Renew: Curator
        Candidates.Reopen: Curator
        Candidates.UpdateInvitation: Curator
        Candidates.Withdraw: Curator
        Corrections.Apply: Curator
        Corrections.Preview: Curator
        Corrections.PreviewUndo: Curator
        Corrections.Undo: Curator
        DecisionMessages.CountUntold: Curator
        DecisionMessages.Dismiss: Curator
        DecisionMessages.ListRecipients: Curator
        DecisionMessages.Send: Curator
        DeletionRequests.ListOpen: Curator
        DeletionWarnings.ListForTeam: Curator
        DemographicSurveys.GetRates: Curator
        Estimates.GetSheet: Reviewer
        Estimates.ListPending: Reviewer
        Estimates.Save: Reviewer
        Estimates.Withdraw: Reviewer
        Exposures.GetForAssessment: Viewer
        FrozenInterviews.ListForAssessment: Viewer
        FrozenInterviews.ListForCandidate: Viewer
        GradingTeams.GetReport: Viewer
        GradingTeams.SetGrader: Reviewer
        GradingTeams.SetOneReviewer: Curator
        IdempotentInvitations.Invite: Curator
        IdempotentInvitations.InviteFirst: Curator
        InterviewDecisions.CountUndecided: Curator
        InterviewDecisions.Decide: Curator
        InterviewDecisions.ListForInterview: Viewer
        InvitationCopies.InviteMember: Owner
        InvitationCopies.Renew: Curator
        InvitationCopies.SendSample: Curator
        JoinRules.ListEligibleCompanies: Owner
        JoinRules.ListForTeam: Owner
        JoinRules.Remove: Owner
        JoinRules.Set: Owner
        LiveInterviewControls.Cancel: Reviewer
        LiveInterviewControls.End: Reviewer
        LiveInterviewControls.ReplaceLink: Reviewer
        LiveInterviewControls.SetPanel: Reviewer
        LiveInterviewKits.GetForInterview: Viewer
        LiveInterviewKits.GetForSet: Viewer
        LiveInterviews.FindRecords: Viewer
        LiveInterviews.SetDeletionDate: Curator
        LiveInterviews.Start: Reviewer
        LiveInterviews.StartAboutTest: Reviewer
        ModelAnswerMatches.ListFlagged: Viewer
        NotificationPreferences.GetForMember: Viewer
        NotificationPreferences.Save: Viewer
        OpenReviews.ListForMember: Reviewer
        OrphanedGrants.Keep: Owner
        OrphanedGrants.ListForTeam: Owner
        OrphanedGrants.Withdraw: Owner
        OutdatedKeys.List: Viewer
        PointTables.GetForAssessment: Viewer
        QuestionSets.Check: Viewer
        QuestionSets.Compare: Viewer
        QuestionSets.Create: Curator
        QuestionSets.Draw: Viewer
        QuestionSets.Find: Viewer
        QuestionSets.GetVersion: Viewer
        QuestionSets.ListForTeam: Viewer
        QuestionSets.ListPage: Viewer
        QuestionSets.Merge: Curator
        QuestionSets.Publish: Curator
        ReportLinks.ListForAssessment: Curator
        ReportLinks.Share: Curator
        ReportLinks.Withdraw: Curator
        Scorecards.List: Viewer
        Scorecards.ListPage: Viewer
        Scorecards.Submit: Reviewer
        SetDiscards.Discard: Curator
        SetDiscards.SaveAsNewSet: Curator
        SetDiscards.Undo: Curator
        SetImports.Save: Curator
        SetLifecycle.Delete: Curator
        SetLifecycle.Duplicate: Curator
        SetLifecycle.SetArchived: Curator
        SetOverviews.ListForTeam: Viewer
        SetReviews.ApplyStep: Reviewer
        SetReviews.Find: Viewer
        SetUpdates.Apply: Curator
        SetUpdates.FindPending: Viewer
        SetUpdates.Preview: Reviewer
        SetUpdates.RequestApproval: Curator
        SetUpdates.Undo: Curator
        TeamQuestionAutosave.Save: Curator
        TeamQuestionAutosave.SaveIncomplete: Curator
        TeamQuestionBatches.Publish: Curator
        TeamQuestionBatches.Retire: Curator
        TeamQuestionBatches.Save: Curator
        TeamQuestionHistories.ListTexts: Viewer
        TeamQuestionHistories.Restore: Curator
        TeamQuestionImports.ListOrigins: Curator
        TeamQuestionImports.Save: Curator
        TeamQuestionImports.Undo: Curator
        TeamQuestionStore.ApplyStep: Reviewer
        TeamQuestionStore.Find: Viewer
        TeamQuestionStore.ListForTeam: Viewer
        TeamQuestionStore.PublishWaiting: Curator
        TeamQuestionStore.Replace: Curator
        TeamQuestionStore.Save: Curator
        TeamStore.ChangeRole: Owner
        TeamStore.Find: Viewer
        TeamStore.Invite: Owner
        TeamStore.ListInvitations: Owner
        TeamStore.Remove: Viewer
        TeamStore.Rename: Owner
        TeamStore.RequireApproval: Owner
        TeamStore.Withdraw: Owner
        TrackedCandidates.FindAssessment: Curator
        TrackedCandidates.Link: Curator
        TrackedCandidates.Unlink: Curator
        TrackerConnections.Connect: Owner
        TrackerConnections.ListForTeam: Owner
        TypedPassingScores.Save: Curator
        ViewerAccess.SetAssessments: Owner
        WebhookEndpoints.Add: Owner
        WebhookEndpoints.ListDeliveries: Owner
        WebhookEndpoints.ListForTeam: Owner
        WebhookEndpoints.Remove: Owner
        WebhookEndpoints.SendAgain: Owner
        WebhookEndpoints.Test: Owner
        """;

    private static readonly List<MethodInfo> Methods =
    [
        .. typeof(TeamRole).Assembly.GetExportedTypes()
            .Where(type => type.Namespace!.StartsWith(typeof(TeamRole).Namespace!, StringComparison.Ordinal))
            .SelectMany(type => type.GetMethods(
                BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly))
            .Where(method => method.GetParameters() is [{ Name: "user" }, { Name: "teamId" }, ..])
            .OrderBy(Name, StringComparer.Ordinal),
    ];

    private static IEnumerable<(string Name, TeamRole Lowest)> Roles =>
        Lowest.Split('\n').Select(line => line.Split(": ")).Select(line => (line[0], Enum.Parse<TeamRole>(line[1])));

    [Fact]
    public async Task Nobody_reaches_into_another_team()
    {
        var things = await TeamThings.Create(await TestTeam.Create(database));
        var other = await TestTeam.Create(database);
        var before = await Rows();

        foreach (var method in Methods)
        {
            foreach (var role in Enum.GetValues<TeamRole>())
            {
                Assert.Null(await Call(things, method, other.As(role), things.Team.Id));
                if (things.AreNamedBy(method))
                {
                    Assert.Null(await Call(things, method, other.As(role), other.Id));
                }
            }
        }

        Assert.Equal(before, await Rows());
    }

    [Fact]
    public async Task A_viewer_finds_nothing_that_they_were_not_given()
    {
        var things = await TeamThings.Create(await TestTeam.Create(database));
        var team = things.Team;
        (await database.Services.GetRequiredService<ViewerAccess>()
            .SetAssessments(team.Owner, team.Id, team.Viewer, [], Learner.Cancel)).Succeeded();

        foreach (var method in Methods.Where(
            method => things.AreNamedBy(method) && Name(method) != "TeamStore.Remove"))
        {
            Assert.True(await Call(things, method, TeamRole.Viewer) is null, $"{Name(method)} answers.");
        }
    }

    [Fact]
    public void Each_method_has_its_lowest_role() =>
        Assert.Equal(Roles.Select(role => role.Name), Methods.Select(Name));

    [Fact]
    public async Task A_role_that_is_too_low_finds_nothing_and_changes_nothing()
    {
        var things = await TeamThings.Create(await TestTeam.Create(database));
        var before = await Rows();

        foreach (var (method, (name, lowest)) in Methods.Zip(Roles))
        {
            foreach (var role in Enum.GetValues<TeamRole>().TakeWhile(role => role != lowest))
            {
                Assert.True(await Call(things, method, role) is null, $"{name} answers a {role}.");
            }
        }

        Assert.Equal(before, await Rows());
    }

    [Fact]
    public async Task The_lowest_role_does_what_it_may()
    {
        var things = await TeamThings.Create(await TestTeam.Create(database));

        // No answer here can be graded. GradingTests covers grading by a reviewer.
        foreach (var (method, (name, lowest)) in Methods.Zip(Roles)
            .Where(item => item.Second.Name != "BlindGrading.SaveGrade"))
        {
            if (name is "TeamQuestionStore.PublishWaiting" or "TeamQuestionBatches.Publish")
            {
                await database.TeamStore.RequireApproval(
                    things.Team.Owner, things.Team.Id, isWanted: false, Learner.Cancel);
            }

            if (!IsSuccess(await Call(things, method, lowest)))
            {
                // An earlier method may have removed what this one needs.
                things = await TeamThings.Create(await TestTeam.Create(database));
                var result = await Call(things, method, lowest);
                Assert.True(IsSuccess(result), $"{name} refuses a {lowest}: {result}.");
            }

            if (name is "TeamStore.ChangeRole" or "TeamQuestionBatches.Retire")
            {
                things = await TeamThings.Create(await TestTeam.Create(database)); // its viewer or question is gone
            }
        }
    }

    private static bool IsSuccess(object? result) => result is not (null or Refusal);

    private static string Name(MethodInfo method) => $"{method.DeclaringType!.Name}.{method.Name}";

    private Task<object?> Call(TeamThings things, MethodInfo method, TeamRole role) =>
        Call(things, method, things.Team.As(role), things.Team.Id);

    private Task<object?> Call(TeamThings things, MethodInfo method, Guid user, Guid teamId) =>
        things.Call(database.Services.GetRequiredService(method.DeclaringType!), method, user, teamId);

    private async Task<IReadOnlyList<string>> Rows()
    {
        await using var db = database.Context();
        return await StoredRows.Read(db, Learner.Cancel);
    }
}

public sealed class LeaksOnSqlite(SqliteDatabase database) : LeakTests(database), IClassFixture<SqliteDatabase>;

public sealed class LeaksOnPostgreSql(PostgreSqlDatabase database)
    : LeakTests(database), IClassFixture<PostgreSqlDatabase>;
