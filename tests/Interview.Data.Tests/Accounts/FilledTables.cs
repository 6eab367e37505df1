using Interview.Data.Crash;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Sets;
using Interview.Data.Partners;
using Interview.Data.Preferences;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Explain;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Mocks;
using Interview.Data.Tests.Partners;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Interview.Practice.Planning;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Accounts;

/// <summary>Creates learners who have rows in every table that they can use.</summary>
/// <remarks>They all use the same items, forms, and topics, so that their rows collide in a merge.</remarks>
internal sealed class FilledTables(Database database)
{
    /// <summary>Creates a visitor whose notes, drafts, and answers have the given text.</summary>
    public async Task<Learner> CreateVisitor(string text)
    {
        var owner = await Learner.StartPractice(database);
        await owner.Answers(0, "1");
        await database.Settings.Save(owner.User, LearnerSettings.Default, Learner.Cancel);
        await database.Models.Connect(owner.User, new Uri("https://ai.example/v1"), "key");
        await database.Kept.SaveNote(owner.User, "question/a/b", text, Learner.Cancel);
        await database.Drafts.Write(owner.User, "note", new(text, 0), Learner.Cancel);
        await database.AddShortMock(owner.User, text);
        await database.AddTake(owner.User, text);
        var own = database.Own.NewIds().First();
        await database.Own.Add(
            owner.User,
            [database.Own.Parse(own, $"{own}: ![A ring](/pictures/own/ring.png)").Question!],
            new Dictionary<string, ReadOnlyMemory<byte>>(StringComparer.Ordinal) { ["ring.png"] = new byte[1] },
            Learner.Cancel);
        await database.Plans.Follow(
            owner.User, "one-week", new StudyDates(new(2026, 3, 1), Weekdays.All), null, "UTC", Learner.Cancel);
        await database.Plans.SetCompleted(owner.User, text, isDone: true, Learner.Cancel);
        var mock = await database.Mocks.Create(
            owner.User, "url-shortener", InterviewLevel.Senior, 45, partner: null, Learner.Cancel);
        await database.Mocks.Add(
            owner.User, mock, _ => [new MockStarted(GradingVersion: "")], Learner.Cancel);
        await database.MockDocuments.Write(
            owner.User, mock, MockDocument.Notes, "Written over", basedOn: null, Learner.Cancel);
        await database.MockDocuments.Write(
            owner.User, mock, MockDocument.Notes, "A note", basedOn: null, Learner.Cancel);
        await TalkToTeam(owner.User);
        return owner;
    }

    /// <summary>Creates a visitor, and adds an account with all that only accounts can have.</summary>
    public async Task<Learner> CreateAccount(string text = "A note")
    {
        var owner = await CreateVisitor(text);
        await database.Register(owner.User);
        await database.Emails.Add(new("name@example.org", "Hi", "Hi"), owner.User, TimeSpan.Zero, Learner.Cancel);
        await HasTeamWithNews(owner.User);
        await InterviewPartners(owner.User);
        await database.Change(owner.User, async (accounts, account) =>
        {
            await accounts.ResetAuthenticatorKeyAsync(account);
            await accounts.AddLoginAsync(account, new UserLoginInfo("GitHub", owner.User.ToString(), "GitHub"));
            return await accounts.AddOrUpdatePasskeyAsync(account, new UserPasskeyInfo(
                owner.User.ToByteArray(), [1], database.Clock.Now, 0, ["internal"], true, true, true, [2], [3])
            {
                Name = "A phone",
            });
        });

        // Changing how to sign in ends earlier sign-ins.
        await database.SignIn(owner.User);
        return owner;
    }

    /// <summary>Starts a hiring team's test, and holds a mock interview with one of its members.</summary>
    public async Task<TestTeam> TalkToTeam(Guid learner)
    {
        var team = await TestTeam.Create(database);
        var asked = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a"));
        var assessment = await team.Assesses(await team.Publishes(new FixedPart(asked.Id)));
        var key = (await team.Invites(assessment)).Key;
        await database.Seats.Start(key, learner, Learner.Cancel);
        var round = await Round.Between(database, learner, team.Reviewer);
        await round.Clock(MockEventKind.Started, MockEventKind.Ended);
        return team;
    }

    public async Task<Dictionary<string, List<object>>> Export(Guid learner)
    {
        var tables = new Dictionary<string, List<object>>(StringComparer.Ordinal);
        foreach (var (title, rows) in database.Data.Export(learner))
        {
            tables[title] = await rows.ToListAsync(Learner.Cancel);
        }

        return tables;
    }

    private async Task InterviewPartners(Guid interviewer)
    {
        var round = await Round.Between(database, await database.Visitors.Create(Learner.Cancel), interviewer);
        await round.Write(MockRole.Interviewer, MockDocument.Private, "A note");
        await using var node = await Club.Node(database, PartnerScope.Everyone);
        var matches = new QuickMatch(node);
        var match = await matches.PlaySession(interviewer, await matches.Account());
        await node.GetRequiredService<MatchFeedback>()
            .Send(interviewer, match, new(default, ["Scope", "API"], "Estimates", "caching", ""), Learner.Cancel);
    }

    private async Task HasTeamWithNews(Guid learner)
    {
        var team = (await database.TeamStore.Create(learner, "A team", Learner.Cancel)).Succeeded();
        await using var db = database.Context();
        db.Notices.Add(new()
        {
            TeamId = team,
            UserId = learner,
            Id = Guid.NewGuid(),
            Kind = NoticeKinds.ApprovalDue,
            Subject = Guid.NewGuid(),
            DueAt = database.Clock.Now,
        });
        await db.SaveChangesAsync(Learner.Cancel);
    }
}
