using System.Text.Json;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.Messages;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Hiring.Records;

public abstract class RecordTests(Database database)
{
    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task The_log_keeps_a_number_for_good_and_a_name_and_a_reason_while_the_candidate_exists()
    {
        var round = await Round.Create(database);
        var (team, candidate) = (round.Team, (await round.Invites(1))[0].Candidate);
        await database.Candidates.UpdateInvitation(team.Curator, team.Id, candidate, 15, deadline: null, round.Later);
        await round.Decides(Decision.Advance, candidate);
        var before = await round.Log();

        await database.CandidateData.Delete(team.Curator, team.Id, candidate, round.Later);
        var after = await round.Log();
        var next = (await round.Invites(1))[0].Candidate;

        Assert.True(
            before[0] is
            {
                Title: "Senior engineer", Number: 1, Name: "Ann", Before: "Open", After: "Advance",
                Reason: "Ann was clear",
            });
        Assert.True(
            before[1] is { Action: TeamAction.SetExtraTime, Before: "0 minutes", After: "15 minutes", Reason: null });
        Assert.True(
            after[0] is { Action: TeamAction.DeletedCandidate, Title: "Senior engineer", Number: 1, Name: null });
        Assert.Equal(before[0] with { Name = null, Reason = null }, after[1]);
        Assert.Equal(
            2, (await database.Candidates.Find(team.Curator, team.Id, round.Assessment, next, Cancel))!.Number);
    }

    [Fact]
    public async Task An_entry_of_an_earlier_version_finds_its_candidate_and_assessment()
    {
        var round = await Round.Create(database);
        await round.Decides(Decision.Decline, (await round.Invites(1))[0].Candidate);
        await using var db = database.Context();
        await db.AuditEntries.Where(row => row.TeamId == round.Team.Id).ExecuteUpdateAsync(
            rows => rows.SetProperty(row => row.AssessmentId, (Guid?)null)
                .SetProperty(row => row.CandidateNumber, (int?)null),
            Cancel);

        Assert.Equal(
            [("Ann", 1, "Senior engineer"), (null, null, "Senior engineer"), (null, null, "Senior engineer")],
            (await round.Log()).Select(entry => (entry.Name, entry.Number, entry.Title)));
    }

    [Fact]
    public async Task Owners_are_warned_once_for_each_date_and_the_deletion_is_logged()
    {
        var round = await Round.Create(database);
        var (team, warnings) = (round.Team, round.Service<DeletionWarnings>());
        await round.Invites(2);
        var terms = (await database.Assessments.Find(team.Owner, team.Id, round.Assessment, Cancel))!.Terms;
        await using var db = database.Context();
        await db.Accounts.Where(row => row.Id == team.Owner || row.Id == team.Curator)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.EmailConfirmed, true), Cancel);
        var emailCount = 0;

        Assert.Equal((0, 0), await After(days: 75));
        Assert.Equal((1, 1), await After(days: 2));
        Assert.Equal((1, 1), await After(days: 1));
        await database.Assessments.UpdateTerms(
            team.Owner, team.Id, round.Assessment, terms with { KeepUntil = terms.KeepUntil.AddDays(30) }, round.Later);
        Assert.Equal((0, 2), await After(days: 1));
        Assert.Equal((1, 3), await After(days: 30));
        Assert.Equal((0, 3), await After(days: 12));
        await database.CandidateData.DeleteDue(Cancel);

        var log = await round.Log();
        Assert.True(
            log is [{ Action: TeamAction.DeletedOnDate, Affected: 2 }, { Action: TeamAction.ChangedAssessment }, ..]);
        Assert.StartsWith("deleted on ", log[1].Before, StringComparison.Ordinal);

        async Task<(int Shown, int Emails)> After(int days)
        {
            database.Clock.Advance(TimeSpan.FromDays(days));
            await warnings.EnqueueDue(Cancel);
            emailCount += (await database.Delivers<DeletionEmail>()).Count(email => email.Warning.Team == team.Id);
            return ((await warnings.ListForTeam(team.Curator, team.Id, Cancel))!.Count, emailCount);
        }
    }

    [Fact]
    public async Task Groups_are_only_counted_and_shown_after_the_last_start_and_after_the_deletion()
    {
        var round = await Round.Create(database);
        var (team, groups) = (round.Team, round.Service<DemographicSurveys>());
        var links = await round.Invites(60);
        Assert.IsType<Refusal.NotFound>((await Say(links[0], "Man")).Refusal);
        await round.Sends(Decision.Advance, links[..18].ConvertAll(link => link.Candidate));
        await round.Sends(Decision.Decline, links[18..].ConvertAll(link => link.Candidate));

        Assert.IsType<TeamRefusal.InvalidChoice>((await Say(links[0], "Robot")).Refusal);
        foreach (var (some, group) in new[] { (0..8, "Man"), (8..12, "Woman"), (18..28, "Man"), (28..42, "Woman") })
        {
            var outcomes = await Task.WhenAll(links[some].Select(link => Say(link, group)));
            Assert.All(outcomes, outcome => outcome.Succeeded());
        }

        Assert.IsType<TeamRefusal.AlreadySubmitted>((await Say(links[0], "Woman")).Refusal);
        Assert.Empty(await Table());
        database.Clock.Advance(TimeSpan.FromDays(7));
        Assert.Equal([("Man", .4068, 1, 1), ("Woman", .1967, .48, .289)], await Table());
        await database.CandidateData.Delete(team.Owner, team.Id, links[0].Candidate, Cancel);
        await database.CandidateData.Delete(team.Owner, team.Id, links[59].Candidate, Cancel);
        Assert.Equal([("Man", .4068, 1, 1), ("Woman", .1967, .48, .289)], await Table());

        Task<Result<Done>> Say(CandidateLink link, string group) =>
            groups.Submit(
                link.Key, new Dictionary<string, string>(StringComparer.Ordinal) { ["gender"] = group }, Cancel);

        async Task<IEnumerable<(string, double, double, double)>> Table() =>
            (await groups.GetRates(team.Curator, team.Id, round.Assessment, Cancel))!.SelectMany(table => table.Groups)
                .Select(rate =>
                    (rate.Group, Math.Round(rate.Rate, 4), Math.Round(rate.Ratio, 2), Math.Round(rate.PValue, 3)));
    }

    [Fact]
    public async Task The_candidates_copy_has_no_question_in_use_and_no_member()
    {
        var round = await Round.Create(database);
        var (team, files, (attempt, _)) = (round.Team, round.Service<CandidateFiles>(), await round.AddAttempt("1"));
        await round.Decides(Decision.Decline, attempt.Candidate);

        var whole = await Take(FileCopy.Team);
        var early = await Take(FileCopy.Candidate);
        database.Clock.Advance(TimeSpan.FromDays(7));
        var late = await Take(FileCopy.Candidate);

        Assert.True(whole is { Name: "Ann", ExternalId: "ats-1", Score: (0, 1), Decisions: [{ By: not null }] });
        Assert.True(whole.Answers is [{ Answer: "FTP", SavedAt: not null, Question: (_, "Raft"), Score: (0, 1) }]);
        Assert.True(early is { Answers: [{ Answer: "FTP", Question: null, Score: null }], Decisions: [{ By: null }] });
        Assert.True(late.Answers is [{ Question: ("Which one elects?", "Raft"), Score: (0, 1) }]);
        Assert.True(
            late.Recipients is { Members: 4, Entries: [{ Action: TeamAction.DownloadedFile, By: null }, _, _] });

        async Task<CandidateFile> Take(FileCopy copy) =>
            (await files.Export(team.Curator, team.Id, attempt.Candidate, copy, round.Later))!;
    }

    [Fact]
    public async Task By_themselves_candidates_get_no_more_than_the_team_has_told_them()
    {
        var round = await Round.Create(database);
        var (files, (attempt, key)) = (round.Service<CandidateFiles>(), await round.AddAttempt("0"));
        await round.Decides(Decision.Decline, attempt.Candidate);
        database.Clock.Advance(TimeSpan.FromDays(7));
        var untold = await files.FindOwn(attempt.Browser, key, Cancel);

        await round.Emails(Decision.Advance, attempt.Candidate);
        await round.Decides(Decision.Open, attempt.Candidate);
        var told = Assert.Single(await files.ListOwn(attempt.Browser, Cancel));

        Assert.True(
            untold is { Score: null, Decisions: [], Answers: [{ Answer: "Raft", Score: null, Question: null }] });
        Assert.True(told is { Score: (1, 1), Answers: [{ Score: (1, 1), Question: null }], Message: (_, "Thank you") });
        Assert.Equal([Decision.Decline, Decision.Advance], told.Decisions.Select(decision => decision.Decision));
        Assert.Null(await files.FindOwn(round.Team.Owner, key, Cancel));
    }

    [Fact]
    public async Task The_table_has_own_ids_and_no_names()
    {
        var round = await Round.Create(database);
        await round.AddAttempt("1");
        await round.AddAttempt("0");

        var table =
            (await round.Service<PointTables>()
                .GetForAssessment(round.Team.Viewer, round.Team.Id, round.Assessment, Cancel))!;

        Assert.Equal([new PointColumn(round.Question.Id, "Leaders")], table.Questions);
        Assert.Equal(
            [(1, null, "ats-1", 0), (2, null, "ats-1", 1)],
            table.Rows.Select(row =>
                (row.Candidate.Number, row.Candidate.Name, row.ExternalId, row.Points[round.Question.Id])));
    }

    [Fact]
    public async Task Webhooks_hear_of_a_final_result_of_its_correction_and_of_each_decision()
    {
        var round = await Round.Create(database);
        var team = round.Team;
        await database.Webhooks.Add(team.Owner, team.Id, "https://hooks.example.org/", Cancel);
        var (changed, _) = await round.AddAttempt("1");
        await round.AddAttempt("2");
        string[] perAttempt = ["candidate.finished", "invitation.updated", "result.final"];
        Assert.Equal(perAttempt.SelectMany(type => Enumerable.Repeat(type, 2)), await News());

        await round.Decides(Decision.Decline, changed.Candidate);
        Assert.Equal(["candidate.decided decline"], await News());

        var corrected =
            await team.Writes(Round.Choice, "Which one elects?\n\n- [ ] Raft\n- [x] FTP\n- [ ] DNS", round.Question.Id);
        var asked = round.Question.ContentHash;
        (await database.Corrections.Apply(
            team.Curator, team.Id, round.Assessment, new(asked, corrected.ContentHash), "Wrong key", round.Later))
            .Succeeded();
        Assert.Equal(["candidate.decided open", "result.corrected"], await News());

        (await database.Corrections.Undo(team.Curator, team.Id, round.Assessment, asked, 1, round.Later)).Succeeded();
        Assert.Equal(["candidate.decided decline", "result.corrected"], await News());
        Assert.Empty(await News());

        async Task<List<string>> News()
        {
            await database.TimedEvents.PublishDue(round.Later);
            var bodies = (await database.Deliveries.Take(100, Cancel))
                .Select(due => JsonSerializer.Deserialize<Sent>(due.Body, JsonSerializerOptions.Web)!)
                .Where(body => body.Data["assessmentId"] == $"{round.Assessment}")
                .ToList();
            Assert.All(bodies, body => Assert.Equal("ats-1", body.Data["externalId"]));
            return
            [
                .. bodies.Select(body => $"{body.Type} {body.Data.GetValueOrDefault("decision")}".Trim())
                    .Order(StringComparer.Ordinal),
            ];
        }
    }

    [Fact]
    public async Task New_viewers_see_what_they_are_given_and_earlier_viewers_and_keys_see_all()
    {
        var round = await Round.Create(database);
        var (team, given) = (round.Team, round.Service<ViewerAccess>());
        var other = await team.Assesses(await team.Publishes(new FixedPart(round.Question.Id)));
        var key = (await database.Keys.Create(
            team.Owner, team.Id, "Some name", ApiScopes.ReadResults, Cancel)).Succeeded();
        var viewer = await TestTeam.Account(database);
        await database.TeamStore.Join(
            viewer, (await database.TeamStore.Invite(team.Owner, team.Id, TeamRole.Viewer, Cancel))!, Cancel);
        Assert.Equal((0, 0, 0), await Sees(viewer));

        (await given.SetAssessments(team.Owner, team.Id, viewer, [other, Guid.NewGuid()], round.Later)).Succeeded();
        await database.TeamStore.ChangeRole(team.Owner, team.Id, viewer, TeamRole.Viewer, Cancel);
        await database.TeamStore.ChangeRole(team.Owner, team.Id, team.Viewer, TeamRole.Viewer, Cancel);
        await database.TeamStore.ChangeRole(team.Owner, team.Id, team.Reviewer, TeamRole.Viewer, Cancel);

        Assert.Equal((1, 0, 0), await Sees(viewer));
        Assert.Equal((0, 0, 0), await Sees(team.Reviewer));
        Assert.Equal((2, 2, 1), await Sees(team.Viewer));
        Assert.Equal((2, 2, 1), await Sees((await database.Keys.Find(key!, Cancel))!.Key));
        Assert.IsType<Refusal.NotFound>(
            (await given.SetAssessments(team.Owner, team.Id, team.Curator, [], Cancel)).Refusal);

        async Task<(int Assessments, int Sets, int Questions)> Sees(Guid user) => (
            (await database.Assessments.ListForTeam(user, team.Id, Cancel))!.Count,
            (await database.Sets.ListForTeam(user, team.Id, Cancel))!.Count,
            (await database.TeamQuestions.ListForTeam(user, team.Id, Cancel))!.Count);
    }

    private sealed record Sent(string Type, Dictionary<string, string> Data);
}

public sealed class RecordsOnSqlite(SqliteWithoutBank fixture)
    : RecordTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class RecordsOnPostgreSql(PostgreSqlWithoutBank fixture)
    : RecordTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
