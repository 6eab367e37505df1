using Interview.Benchmarks.Apps;
using Interview.Data;
using Interview.Data.Accounts;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Visitors;
using Interview.Questions;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Benchmarks.Learners;

/// <summary>A team that invites candidates to an assessment.</summary>
internal static class HiringTeam
{
    /// <summary>The owner's email address.</summary>
    public const string Owner = "owner@example.org";

    /// <summary>The password of every member.</summary>
    public const string Password = "a long enough Password 1";

    private static readonly string[] Questions =
        ["replication/quorum-overlap", "replication/quorum-two-down", "concurrency/redlock-validity"];

    /// <summary>Creates the team, assessment, and invitations in a database that isn't in use yet.</summary>
    /// <param name="candidates">How many to invite.</param>
    /// <returns>Each candidate's invitation URL.</returns>
    public static async Task<string[]> Invite(DatabaseOptions database, int candidates, CancellationToken cancel)
    {
        await using var services = await AppServices.Create(
            database, QuestionBank.Load(PublishedApps.Content), cancel);
        var owner = await Register(services, Owner, cancel);
        var created = await services.GetRequiredService<TeamStore>().Create(owner, "Team", cancel);
        var team = created is Guid id ? id : throw new NotMeasuredException("The team was not created.");
        var assessment = await Assess(services, owner, team, [.. Questions.Select(id => new FixedPart(id))], cancel)
            ?? throw new NotMeasuredException("The assessment was not created.");
        var people = Enumerable.Range(1, candidates)
            .Select(number => new NewCandidate($"Candidate {number}", $"candidate-{number}@example.org"))
            .ToArray();
        var invited = await services.GetRequiredService<IdempotentInvitations>().InviteAll(
            owner, team, assessment, people, cancel);
        if (invited is not IReadOnlyList<CandidateLink> links)
        {
            throw new NotMeasuredException("The candidates were not invited.");
        }

        return [.. links.Select(link => $"/assess/{link.Key}")];
    }

    /// <summary>Creates an account and returns its ID.</summary>
    public static async Task<Guid> Register(IServiceProvider services, string email, CancellationToken cancel)
    {
        var id = await services.GetRequiredService<VisitorAccounts>().Create(cancel);
        await using var scope = services.CreateAsyncScope();
        var created = await scope.ServiceProvider.GetRequiredService<UserManager<Account>>().CreateAsync(
            new Account { Id = id, Email = email, EmailConfirmed = true }, Password);
        return created.Succeeded ? id : throw new NotMeasuredException($"The account was not created: {created}");
    }

    /// <summary>Publishes a set with one section, and sets up an assessment of it.</summary>
    public static async Task<Guid?> Assess(
        IServiceProvider services, Guid owner, Guid team, SetPart[] parts, CancellationToken cancel)
    {
        var sets = services.GetRequiredService<QuestionSets>();
        var set = (await sets.Create(owner, team, "Senior", cancel)).Succeeded();
        var draft = new SetDefinition([new SetSection("Core", 1, 60, IsShuffled: false, [.. parts])], []);
        await sets.Save(owner, team, set, "Senior", draft, cancel);
        await sets.Publish(owner, team, set, cancel);
        var now = DateTimeOffset.UtcNow;
        var terms = new AssessmentTerms
        {
            Title = "Senior engineer",
            OpensAt = now.AddDays(-1),
            ClosesAt = now.AddDays(1),
            KeepUntil = now.AddDays(90),
            Minutes = 60,
        };
        var created = await services.GetRequiredService<Assessments>().Create(owner, team, set, 1, terms, cancel);
        return created is Guid id ? id : null;
    }
}
