using Interview.Data.Crash;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Messages;

/// <summary>Tests which notifications members get, and how often.</summary>
public abstract class NewsTests(Database database)
{
    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task The_first_finish_is_told_at_once_and_the_next_ones_together_four_hours_later()
    {
        var (team, assessment) = await Assessment();

        await Finishes(team, assessment);
        var first = await ListNotified(team, NoticeKinds.Finished);
        for (var more = 0; more < 3; more++)
        {
            database.Clock.Advance(TimeSpan.FromHours(1));
            await Finishes(team, assessment);
            Assert.Empty(await ListNotified(team, NoticeKinds.Finished));
        }

        database.Clock.Advance(TimeSpan.FromHours(1));

        Assert.Equal(["Curator 1", "Owner 1"], first);
        Assert.Equal(["Curator 3", "Owner 3"], await ListNotified(team, NoticeKinds.Finished));
        Assert.Empty(await ListNotified(team, NoticeKinds.Finished));
    }

    [Fact]
    public async Task Each_member_chooses_and_no_one_hears_of_colleagues()
    {
        var (team, assessment) = await Assessment();
        var choices = database.Services.GetRequiredService<NotificationPreferences>();
        await choices.Save(team.Viewer, team.Id, NoticeKinds.Finished | NoticeKinds.DeletionAsked, Cancel);

        await Finishes(team, assessment, isColleague: true);
        await Finishes(team, assessment);
        await choices.Save(team.Owner, team.Id, NoticeKinds.DeletionAsked, Cancel);

        Assert.Equal(NoticeKinds.Finished, await choices.GetForMember(team.Viewer, team.Id, Cancel));
        Assert.Equal(["Curator 1", "Viewer 1"], await ListNotified(team, NoticeKinds.Finished));
    }

    [Fact]
    public async Task Those_who_mark_hear_of_a_finish_and_who_is_asked_to_mark_of_that()
    {
        var (team, assessment) = await Assessment();
        await Finishes(team, assessment);
        var first = await ListNotified(team, NoticeKinds.MarksDue);

        await database.Services.GetRequiredService<GradingTeams>()
            .SetGrader(team.Owner, team.Id, assessment, team.Curator, isWanted: true, Cancel);

        Assert.Equal(["Reviewer 1"], first);
        Assert.Equal(["Curator 1"], await ListNotified(team, NoticeKinds.MarksDue));
    }

    [Fact]
    public async Task A_request_for_deletion_is_told_once_to_those_who_can_delete()
    {
        var (team, assessment) = await Assessment();
        var link = await team.Invites(assessment);

        await database.DeletionRequests.Submit(link.Key, Cancel);
        await database.DeletionRequests.Submit(link.Key, Cancel);

        Assert.Equal(["Curator 1", "Owner 1"], await ListNotified(team, NoticeKinds.DeletionAsked));
    }

    [Fact]
    public async Task A_question_waits_for_the_others_and_after_a_review_for_its_writer()
    {
        var (team, _) = await Assessment();
        var id = database.Own.NewIds().First();
        var item = database.Own.Parse(id, $"{id}: A question").Question!;
        await database.TeamQuestions.Save(team.Curator, team.Id, item, Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes(1));

        await database.TeamQuestions.ApplyStep(
            team.Curator, team.Id, id, item.ContentHash, ReviewStep.SentToReview, "", Cancel);
        var asked = await Waiting(team);
        var told = await ListNotified(team, NoticeKinds.ApprovalDue);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await database.TeamQuestions.ApplyStep(
            team.Reviewer, team.Id, id, item.ContentHash, ReviewStep.SentBack, "", Cancel);

        Assert.Equal(["Owner 1", "Reviewer 1"], told);
        Assert.Equal(["Reviewer ApprovalDue", "Owner ApprovalDue"], asked);
        Assert.Equal(["Curator ChangesWanted"], await Waiting(team));
        Assert.Contains("Curator 1", await ListNotified(team, NoticeKinds.ChangesWanted));
    }

    [Fact]
    public async Task A_set_that_was_sent_back_waits_until_it_is_changed()
    {
        var team = await TestTeam.Create(database);
        var set = await team.Publishes(new FixedPart(database.Bank.Put(SelfGraded.Ask("news/a")).Id));
        await database.TeamStore.RequireApproval(team.Owner, team.Id, isWanted: true, Cancel);

        await database.Sets.Publish(team.Curator, team.Id, set, Cancel);
        var asked = await Waiting(team);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        var draft = (await database.SetReviews.Find(team.Owner, team.Id, set, Cancel))!.ContentHash;
        await database.SetReviews.ApplyStep(
            team.Owner, team.Id, set, draft, ReviewStep.SentBack, "Shorter", Cancel);
        var sentBack = await Waiting(team);
        await database.Sets.Save(team.Curator, team.Id, set, "Senior", SetDefinition.Empty, Cancel);

        Assert.Equal(["Reviewer ApprovalDue", "Owner ApprovalDue"], asked);
        Assert.Equal(["Curator ChangesWanted"], sentBack);
        Assert.Empty(await Waiting(team));
    }

    private async Task<(TestTeam Team, Guid Assessment)> Assessment()
    {
        var team = await TestTeam.Create(database);
        await team.ConfirmsAddresses();
        var set = await team.Publishes(new FixedPart(database.Bank.Put(SelfGraded.Ask("news/a")).Id));
        return (team, await team.Assesses(set));
    }

    private async Task Finishes(TestTeam team, Guid assessment, bool isColleague = false)
    {
        var inviting = new InvitationRequest([new NewCandidate("Some Name", "")]) { AreColleagues = isColleague };
        var answer = (await database.Repeatable.Invite(
            team.Curator, team.Id, assessment, inviting, Cancel)).Succeeded();
        await (await Attempt.Start(database, answer!.Links![0].Key)).Submits();
    }

    /// <summary>Returns the recipients and event counts of one kind of notification, as sent by two nodes.</summary>
    private async Task<List<string>> ListNotified(TestTeam team, NoticeKinds kind)
    {
        var digests = database.Services.GetRequiredService<NotificationDigests>();
        await Task.WhenAll(digests.EnqueueDue(HasNews, Cancel), digests.EnqueueDue(HasNews, Cancel));
        var notified =
            from digest in await database.Delivers<Digest>()
            select $"{GetRole(digest.User)} {digest.Notices.Single(notice => notice.Kind == kind).Count}";
        return [.. notified.Order(StringComparer.Ordinal)];

        Task<bool> HasNews(Digest digest) =>
            Task.FromResult(digest.TeamId == team.Id && digest.Notices.Any(notice => notice.Kind == kind));

        TeamRole GetRole(Guid user) => Enum.GetValues<TeamRole>().Single(role => team.As(role) == user);
    }

    private async Task<List<string>> Waiting(TestTeam team)
    {
        var (reviews, waiting) = (database.Services.GetRequiredService<OpenReviews>(), new List<string>());
        foreach (var role in Enum.GetValues<TeamRole>())
        {
            var own = await reviews.ListForMember(team.As(role), team.Id, Cancel) ?? [];
            waiting.AddRange(own.Select(review => $"{role} {review.Kind}"));
        }

        return waiting;
    }
}

public sealed class NewsOnSqlite(SqliteDatabase database)
    : NewsTests(database), IClassFixture<SqliteDatabase>;

public sealed class NewsOnPostgreSql(PostgreSqlDatabase database)
    : NewsTests(database), IClassFixture<PostgreSqlDatabase>;
