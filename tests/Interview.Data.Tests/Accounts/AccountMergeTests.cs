using Interview.Data.Accounts;
using Interview.Data.Crash;
using Interview.Data.Hiring;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Interview.Data.Preferences;
using Interview.Data.Questions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Explain;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Mocks;
using Interview.Data.Tests.Partners;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Interview.Practice.Planning;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Accounts;

public abstract class AccountMergeTests(Database database)
{
    private static CancellationToken Cancel => Learner.Cancel;

    private DateTimeOffset Now => database.Clock.Now;

    private AccountMerges Merges => database.Services.GetRequiredService<AccountMerges>();

    private UserActions Actions => database.Services.GetRequiredService<UserActions>();

    [Fact]
    public async Task Every_column_that_can_name_a_person_moves_to_the_kept_account()
    {
        var (kept, other) = (await TestTeam.Account(database), await UseEverything());
        await using var db = database.Context();
        var before = await PersonColumns.Count(db, other);
        Assert.DoesNotContain(before, column => column.Value == 0);

        Assert.Equal(new Done(), await Merge(kept, other));

        var after = await PersonColumns.Count(db, kept);
        var formerId = Assert.Single(await PersonColumns.Count(db, other), column => column.Value > 0);
        Assert.Equal(KeyValuePair.Create("user_acts.by", 1), formerId);
        Assert.Equal(["sign_ins.account_id"], before.Keys.Where(column => after[column] < before[column]));
    }

    [Fact]
    public async Task The_kept_account_keeps_its_address_and_password_and_gains_the_rest()
    {
        var (kept, other) = (await TestTeam.Account(database), await TestTeam.Account(database));
        await Actions.Perform(UserAction.ConfirmEmail, kept, by: null, Cancel);
        await Actions.Perform(UserAction.ConfirmEmail, other, by: null, Cancel);
        await Actions.Perform(UserAction.MakeOperator, other, by: null, Cancel);
        await database.Change(kept, (accounts, account) => accounts.ResetAuthenticatorKeyAsync(account));
        var key = await TurnOnApp(other);
        var before = await Read(kept);

        await Merge(kept, other);

        var after = await Read(kept);
        Assert.Equal((before.Email, before.PasswordHash), (after.Email, after.PasswordHash));
        Assert.True(after is { IsOperator: true, TwoFactorEnabled: true });
        Assert.Equal(key, await database.Change(kept, (accounts, one) => accounts.GetAuthenticatorKeyAsync(one)));
    }

    [Fact]
    public async Task A_confirmed_address_wins_over_one_that_is_not()
    {
        var (kept, email) = (await TestTeam.Account(database), $"{Guid.NewGuid():n}@example.org");

        await Merge(kept, (await Actions.Add(email, by: null, Cancel)).Succeeded());

        Assert.Equal((email, true), ((await Read(kept)).Email, (await Read(kept)).EmailConfirmed));
    }

    [Fact]
    public async Task Of_two_members_of_a_team_the_higher_role_and_both_estimates_stay()
    {
        var team = await TestTeam.Create(database);
        var assessment = await Assessment(team);
        var estimates = database.Services.GetRequiredService<Estimates>();
        (await estimates.Save(team.Owner, team.Id, assessment, 0, 7, Cancel)).Succeeded();
        (await estimates.Save(team.Reviewer, team.Id, assessment, 0, 3, Cancel)).Succeeded();

        Assert.Equal(new Done(), await Merge(team.Reviewer, team.Owner));

        var seen = await database.TeamStore.Find(team.Reviewer, team.Id, Cancel);
        await using var db = database.Context();
        Assert.Equal((TeamRole.Owner, 3), (seen!.Role, seen.Members.Length));
        Assert.Equal(2, await db.Estimates.CountAsync(row => row.AssessmentId == assessment, Cancel));
    }

    [Fact]
    public async Task It_takes_a_sign_in_to_each_of_two_accounts()
    {
        var (kept, other) = (await TestTeam.Account(database), await TestTeam.Account(database));
        var (here, there) = (await database.SignIn(kept), await database.SignIn(other));

        Assert.Equal(new AccountRefusal.SameAccount(), await Merges.Merge((kept, here), (kept, here), Cancel));
        Assert.Equal(new AccountRefusal.NotSignedIn(), await Merges.Merge((kept, here), (other, here), Cancel));
        await Actions.Perform(UserAction.Block, other, by: null, Cancel);
        Assert.Equal(new AccountRefusal.NotSignedIn(), await Merges.Merge((kept, here), (other, there), Cancel));
        Assert.True(await database.Visitors.Exists(other, Cancel));
    }

    private async Task<Guid> Assessment(TestTeam team) => await team.Assesses(await team.Publishes(
        new FixedPart(database.Bank.Put(SelfGraded.Ask("replication/merged", "Who leads?")).Id)));

    private async Task<Result<Done>> Merge(Guid kept, Guid other) =>
        await Merges.Merge((kept, await database.SignIn(kept)), (other, await database.SignIn(other)), Cancel);

    private Task<Account> Read(Guid account) => database.Change(account, (_, found) => Task.FromResult(found));

    private Task<string?> TurnOnApp(Guid user) => database.Change(user, async (accounts, account) =>
    {
        await accounts.ResetAuthenticatorKeyAsync(account);
        await accounts.SetTwoFactorEnabledAsync(account, true);
        return await accounts.GetAuthenticatorKeyAsync(account);
    });

    /// <summary>Creates an account that's referenced by every column that can hold a person's ID.</summary>
    private async Task<Guid> UseEverything()
    {
        var team = await TestTeam.Create(database);
        var (user, assessment) = (team.Curator, await Assessment(team));
        var candidate = await team.Invites(assessment);
        await database.Seats.Start(candidate.Key, user, Cancel);
        await Round.Between(database, await database.Visitors.Create(Cancel), user);
        await database.Mocks.Create(user, "url-shortener", InterviewLevel.Senior, 45, partner: null, Cancel);
        var visitor = await Learner.StartPractice(database);
        await visitor.Answers(0, "1");
        await database.SignIn(user, visitor.User);
        await database.Settings.Save(user, new LearnerSettings(), Cancel);
        await database.Models.Connect(user, new Uri("https://ai.example/v1"), "key");
        await database.Plans.Follow(
            user, "plan", new StudyDates(new DateOnly(2026, 3, 1), Weekdays.All), null, "UTC", Cancel);
        await database.Kept.Bookmark(user, "guide/lag", isBookmarked: true, Cancel);
        await database.Drafts.Write(user, "note", new("Ask", 0), Cancel);
        await database.AddShortMock(user, "Two");
        await database.AddTake(user, "Two");
        await Actions.Perform(UserAction.Export, user, user, Cancel);
        await TestTeam.SignsIn(database, user, email: null);
        await TurnOnApp(user);
        await Club.HasMet(database, user);
        await using var db = database.Context();
        db.AddRange([.. OwnRows(user), .. TeamRows(user, team.Id, assessment, candidate.Candidate)]);
        await db.SaveChangesAsync(Cancel);
        return user;
    }

    private object[] OwnRows(Guid user) =>
    [
        new OwnQuestionRow
        {
            Id = user, OwnerKind = OwnerKind.Learner, OwnerId = user, Source = "", ContentHash = "", ChangedAt = Now,
        },
        new OwnPictureRow { Id = user, OwnerKind = OwnerKind.Learner, OwnerId = user, Name = "a.png", Bytes = [1] },
        new EmailRow { Id = user, AccountId = user, Locked = [1], DueAt = Now, ExpiresAt = Now },
        new IdentityUserPasskey<Guid>
        {
            UserId = user,
            CredentialId = user.ToByteArray(),
            Data = new() { PublicKey = [1], AttestationObject = [1], ClientDataJson = [1] },
        },
    ];

    private object[] TeamRows(Guid user, Guid team, Guid assessment, Guid candidate) =>
    [
        new LiveInterviewRow
        {
            Id = team, CandidateId = candidate, SetId = team, Version = 1, Items = "[]", Key = $"{team}",
            CreatedAt = Now, CreatedBy = user,
        },
        new PanelMemberRow { InterviewId = team, MemberId = user, AddedAt = Now },
        new InterviewDecisionRow
        {
            InterviewId = team, Id = user, By = user, Decision = Decision.Advance, Reason = "", At = Now,
        },
        new ScorecardRow { InterviewId = team, MemberId = user, At = Now },
        new NoticeRow { TeamId = team, UserId = user, Id = user, Kind = default, Subject = team, DueAt = Now },
        new TeamQuestionEventRow
        {
            QuestionId = user,
            Id = user,
            TeamId = team,
            At = Now,
            By = user,
            Step = default,
            ContentHash = "",
            Comment = "",
        },
        new ApiAnswerRow { By = user, RequestHash = "", TeamId = team, Answer = [1], At = Now },
        new GraderRow { AssessmentId = assessment, MemberId = user, IsGrader = true },
        new EstimateRow { AssessmentId = assessment, MemberId = user, Slot = 0, Estimate = 7, FollowsScores = false },
        new ReviewRow { CandidateId = candidate, ReviewerId = user, Grades = "[]", Comment = "", At = Now },
        new DecisionRow
        {
            CandidateId = candidate, Id = user, By = user, Decision = Decision.Advance, Reason = "", At = Now,
        },
    ];
}

public sealed class AccountMergeOnSqlite(SqliteDatabase database)
    : AccountMergeTests(database), IClassFixture<SqliteDatabase>;

public sealed class AccountMergeOnPostgreSql(PostgreSqlDatabase database)
    : AccountMergeTests(database), IClassFixture<PostgreSqlDatabase>;
