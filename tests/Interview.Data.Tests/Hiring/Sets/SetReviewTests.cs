using Interview.Data.Crash;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Hiring.Sets;

public abstract class SetReviewTests(Database database)
{
    [Fact]
    public async Task A_set_is_published_by_a_second_person_where_the_team_wants_it()
    {
        var (team, set) = await SetInReview();
        var own = (await Review(team, team.Curator, set))!;
        var review = (await Review(team, team.Reviewer, set))!;

        Assert.Equal((true, false), (own.IsInReview, own.CanApprove));
        Assert.IsType<TeamRefusal.SelfApproval>(
            (await Take(team, team.Curator, set, own.ContentHash, ReviewStep.Published)).Refusal);
        Assert.True(review.CanApprove);
        (await Take(team, team.Reviewer, set, review.ContentHash, ReviewStep.Published)).Succeeded();
        Assert.IsType<TeamRefusal.StepNotAllowed>(
            (await Take(team, team.Owner, set, review.ContentHash, ReviewStep.Published)).Refusal);

        var after = (await Review(team, team.Reviewer, set))!;
        Assert.False(after.IsInReview);
        Assert.Equal(
            [ReviewStep.SentToReview, ReviewStep.Published], after.Events.Select(other => other.Step));
        Assert.Equal(1, await Versions(team, set));
    }

    [Fact]
    public async Task A_changed_draft_is_reviewed_again()
    {
        var (team, set) = await SetInReview();
        var before = (await Review(team, team.Reviewer, set))!;
        var draft = (await database.Sets.Find(team.Curator, team.Id, set, Learner.Cancel))!.Draft;
        var changed = draft with { Sections = [draft.Sections[0] with { Points = 2 }] };

        await database.Sets.Save(team.Curator, team.Id, set, "Senior", changed, Learner.Cancel);
        await database.Sets.Publish(team.Curator, team.Id, set, Learner.Cancel);

        Assert.IsType<TeamRefusal.EditConflict>(
            (await Take(team, team.Reviewer, set, before.ContentHash, ReviewStep.Published)).Refusal);
        Assert.Equal(0, await Versions(team, set));
    }

    [Fact]
    public async Task A_draft_that_was_sent_back_says_why_and_is_not_published()
    {
        var (team, set) = await SetInReview();
        var review = (await Review(team, team.Reviewer, set))!;

        Assert.IsType<TeamRefusal.CommentRequired>(
            (await Take(team, team.Reviewer, set, review.ContentHash, ReviewStep.Commented)).Refusal);
        (await Take(team, team.Reviewer, set, review.ContentHash, ReviewStep.SentBack, "Too long")).Succeeded();
        Assert.IsType<TeamRefusal.StepNotAllowed>(
            (await Take(team, team.Reviewer, set, review.ContentHash, ReviewStep.Published)).Refusal);

        var after = (await Review(team, team.Curator, set))!;
        Assert.Equal((false, "Too long"), (after.IsInReview, after.Events[^1].Comment));
        Assert.Equal(0, await Versions(team, set));
    }

    private Task<SetReview?> Review(TestTeam team, Guid member, Guid set) =>
        database.SetReviews.Find(member, team.Id, set, Learner.Cancel);

    private Task<Result<Done>> Take(
        TestTeam team, Guid member, Guid set, string contentHash, ReviewStep step, string comment = "")
    {
        // Events are ordered by timestamp.
        database.Clock.Advance(TimeSpan.FromMilliseconds(1));
        return database.SetReviews.ApplyStep(member, team.Id, set, contentHash, step, comment, Learner.Cancel);
    }

    private async Task<int> Versions(TestTeam team, Guid set) =>
        (await database.Sets.Find(team.Viewer, team.Id, set, Learner.Cancel))!.Versions.Length;

    /// <summary>A set that a curator wants to publish.</summary>
    private async Task<(TestTeam Team, Guid Set)> SetInReview()
    {
        var team = await TestTeam.Create(database);
        (await database.TeamStore.RequireApproval(team.Owner, team.Id, isWanted: true, Learner.Cancel)).Succeeded();
        var question = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id;
        var set = await team.Publishes(new FixedPart(question));
        Assert.Equal(0, await Versions(team, set));
        return (team, set);
    }
}

public sealed class SetReviewsOnSqlite(SqliteDatabase database)
    : SetReviewTests(database), IClassFixture<SqliteDatabase>;

public sealed class SetReviewsOnPostgreSql(PostgreSqlDatabase database)
    : SetReviewTests(database), IClassFixture<PostgreSqlDatabase>;
