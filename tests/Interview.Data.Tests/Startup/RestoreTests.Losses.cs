using Interview.Data.Crash;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Startup;

public abstract partial class RestoreTests
{
    private AssessmentLinks Links => database.Services.GetRequiredService<AssessmentLinks>();

    [Fact]
    public async Task A_lost_attempt_is_named_and_its_invitation_is_withdrawn_until_the_team_renews_it()
    {
        var (team, assessment, _) = await CreateAssessment();
        var started = await team.Invites(assessment);
        var waiting = await team.Invites(assessment);
        var backup = await BackUp();
        await Attempt.Start(database, started.Key);

        var result = await Restore(backup);
        await Restore(backup);

        Assert.Null(await Links.Open(started.Key, browser: null, Cancel));
        Assert.NotNull(await Links.Open(waiting.Key, browser: null, Cancel));
        Assert.Contains($"the attempt of candidate 1 ({started.Candidate})", $"{result}", StringComparison.Ordinal);
        Assert.Equal("Some Name", Assert.Single(await ReadLog(team, TeamAction.LostAttempt)).Name);
        Assert.Equal(2, (await ReadLog(team, TeamAction.RestoredBackup)).Count);

        var key = await database.Candidates.Renew(team.Owner, team.Id, started.Candidate, Cancel);
        await Restore(backup);
        Assert.Equal(AttemptState.Ready, (await Links.Open(key.Succeeded(), browser: null, Cancel))!.State);

        await database.CandidateData.Delete(team.Owner, team.Id, started.Candidate, Cancel);
        Assert.True(await ReadLog(team, TeamAction.LostAttempt) is [{ Name: null, Number: 1, Detail: "" }]);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task Lost_invitations_answers_decisions_and_exclusions_are_named_until_a_backup_recovers_them()
    {
        var (team, assessment, question) = await CreateAssessment();
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        var waiting = await team.Invites(assessment);
        var backup = await BackUp();
        await attempt.Answers(0, "1");
        await attempt.Submits();
        await Attempt.Start(database, waiting.Key);
        await team.Invites(assessment);
        await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await database.Services.GetRequiredService<CandidateDecisions>()
            .Decide(team.Owner, team.Id, attempt.Candidate, Decision.Advance, "Some Name did well", Cancel);
        var exclusion = new CorrectionRequest(question.ContentHash, question.ContentHash) { LeavesOut = true };
        await database.Corrections.Apply(team.Owner, team.Id, assessment, exclusion, "Unclear", Cancel);
        var newerBackup = await BackUp();

        var result = await Restore(backup);

        var invitations =
            (await ReadLog(team, TeamAction.LostInvitation)).Select(entry => (entry.Number, entry.Detail));
        var changes = await ReadLog(team, TeamAction.LostChange);
        Assert.Equal([(3, ""), (4, "started")], invitations.Order());
        Assert.Equal(1, Assert.Single(await ReadLog(team, TeamAction.LostAnswers)).Number);
        Assert.Contains(changes, entry => entry is { Detail: "DecidedCandidate:Advance", Number: 1, Reason: null });
        Assert.Contains(changes, entry => entry.Detail == $"LeftOutQuestion:{question.Title}");
        Assert.Contains("Lost: LeftOutQuestion", $"{result}", StringComparison.Ordinal);
        Assert.DoesNotContain("Some Name", $"{result}", StringComparison.Ordinal);

        Assert.DoesNotContain("Lost:", $"{await Restore(newerBackup)}", StringComparison.Ordinal);
        Assert.NotNull(await Links.Open(waiting.Key, browser: null, Cancel));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_candidate_who_started_after_the_backup_and_deleted_their_data_stays_anonymous()
    {
        var (team, assessment, _) = await CreateAssessment();
        var link = await team.Invites(assessment);
        var backup = await BackUp();
        await database.Data.Delete((await Attempt.Start(database, link.Key)).Browser, Cancel);

        await Restore(backup);

        await using var db = database.Context();
        Assert.True(await db.Candidates.SingleAsync(Cancel) is { Name: null, Email: null });
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_team_is_told_if_its_losses_are_unknown()
    {
        var empty = await BackUp();
        var team = await TestTeam.Create(database);
        var backup = await BackUp();
        Assert.Contains($"Lost: team {team.Id}", $"{await Restore(empty)}", StringComparison.Ordinal);

        var result = await Restore(backup);

        Assert.Equal("unknown", Assert.Single(await ReadLog(team, TeamAction.RestoredBackup)).Detail);
        Assert.Contains($"{team.Id}", Assert.Single(result.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task An_earlier_releases_backup_gets_its_withdrawals_and_only_log_entries_that_it_can_read()
    {
        var (team, assessment, _) = await CreateAssessment();
        var link = await team.Invites(assessment);
        var backup = await BackUpAs("Format4");
        await Attempt.Start(database, link.Key);

        var result = await Restore(backup);

        Assert.Null(await Links.Open(link.Key, browser: null, Cancel));
        Assert.NotNull(Assert.Single(await ReadLog(team, TeamAction.WithdrewCandidate)).Reason);
        Assert.Empty(await ReadLog(team, TeamAction.RestoredBackup));
        Assert.Contains("earlier release", Assert.Single(result.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_backup_of_data_format_5_gets_its_losses_logged()
    {
        var (team, assessment, _) = await CreateAssessment();
        var link = await team.Invites(assessment);
        var backup = await BackUpAs("Format5");
        await Attempt.Start(database, link.Key);

        var result = await Restore(backup);

        Assert.Single(await ReadLog(team, TeamAction.LostAttempt));
        Assert.Empty(result.Warnings);
    }

    private async Task<(TestTeam Team, Guid Assessment, Question Question)> CreateAssessment()
    {
        var team = await TestTeam.Create(database);
        var question = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a"));
        var other = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/b"));
        var set = await team.Publishes(new FixedPart(question.Id), new FixedPart(other.Id));
        return (team, await team.Assesses(set), question);
    }

    private async Task<List<AuditEntry>> ReadLog(TestTeam team, TeamAction action)
    {
        var log = await database.Services.GetRequiredService<AuditLog>().ListPage(team.Owner, team.Id, 1, 100, Cancel);
        return [.. log!.Where(entry => entry.Action == action)];
    }
}
