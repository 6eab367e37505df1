using Interview.Data.Accounts;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Leaks;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Visitors;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Assessing;

/// <summary>A team with an assessment, set up by the services that its pages use.</summary>
internal sealed class HiringTeam
{
    public const string Name = "Acme Payments";

    /// <summary>The password of the owner.</summary>
    public const string Password = "a long enough Password 1";

    private readonly IServiceProvider _services;
    private readonly Guid _owner;
    private readonly Guid _id;

    private HiringTeam(IServiceProvider services, Guid owner, Guid id, Guid set, Guid assessment)
    {
        (_services, _owner, _id, Set, Assessment) = (services, owner, id, set, assessment);
    }

    /// <summary>The email address of the owner.</summary>
    public string Email => EmailOf(_owner);

    /// <summary>The base URL of the team's pages.</summary>
    public string Address => $"/teams/{_id}";

    /// <summary>The id of the question set.</summary>
    public Guid Set { get; }

    public Guid Id => _id;

    public Guid Owner => _owner;

    /// <summary>The id of the assessment.</summary>
    public Guid Assessment { get; }

    /// <summary>The usual terms, for an app on the test clock.</summary>
    public static AssessmentTerms Terms => GetTerms(TestClock.Start);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Returns the terms of a one-hour assessment that's open for a week.</summary>
    public static AssessmentTerms GetTerms(DateTimeOffset now) => new()
    {
        Title = "Senior backend engineer",
        OpensAt = now.AddDays(-2),
        ClosesAt = now.AddDays(7),
        KeepUntil = now.AddDays(90),
        Minutes = 60,
    };

    /// <summary>Makes a team that asks some questions, for a point each.</summary>
    public static async Task<HiringTeam> Create(
        IServiceProvider services, AssessmentTerms terms, params string[] questions)
    {
        var owner = await Register(services);
        var id = (await services.GetRequiredService<TeamStore>().Create(owner, Name, Cancel)).Succeeded();
        var sets = services.GetRequiredService<QuestionSets>();
        var set = (await sets.Create(owner, id, "Senior", Cancel)).Succeeded();
        SetPart[] parts = [.. questions.Select(question => new FixedPart(question))];
        var draft = new SetDefinition([new SetSection("Core", 1, 60, IsShuffled: false, [.. parts])], []);
        await sets.Save(owner, id, set, "Senior", draft, Cancel);
        Assert.Empty((await sets.Publish(owner, id, set, Cancel))!.Faults);
        var assessment = await services.GetRequiredService<Assessments>().Create(owner, id, set, 1, terms, Cancel);
        return new HiringTeam(services, owner, id, set, assessment.Succeeded());
    }

    /// <summary>Invites a candidate.</summary>
    public async Task<CandidateLink> Invite()
    {
        var links = (await _services.GetRequiredService<IdempotentInvitations>().InviteAll(
            _owner, _id, Assessment, [new NewCandidate("Some Name", "name@example.org")], Cancel)).Succeeded();
        return links!.Single();
    }

    /// <summary>Withdraws an invitation.</summary>
    public Task Withdraw(Guid candidate) =>
        _services.GetRequiredService<Candidates>().Withdraw(_owner, _id, candidate, Cancel);

    public Task<Result<List<SavedInvitationChange>>> Change(AssessmentTerms terms) =>
        _services.GetRequiredService<Assessments>().UpdateTerms(_owner, _id, Assessment, terms, Cancel);

    public async Task<IReadOnlyList<Candidate>> ListCandidates() =>
        (await _services.GetRequiredService<Candidates>().ListForAssessment(_owner, _id, Assessment, Cancel))!;

    /// <summary>Creates a public link with a candidate limit, and returns its key.</summary>
    public async Task<string> OpenToAll(
        int most) => (await _services.GetRequiredService<Assessments>().CreatePublicLink(
        _owner, _id, Assessment, most, Cancel)).Succeeded();

    /// <summary>Returns the report for a candidate who has finished.</summary>
    public async Task<CandidateReport> Report(Guid candidate) =>
        (await _services.GetRequiredService<AssessmentReports>().GetReport(_owner, _id, candidate, Cancel))!;

    /// <summary>Returns the candidates with an answer that matches a model answer.</summary>
    public async Task<IReadOnlySet<Guid>> ListFlagged(params Guid[] candidates) =>
        (await _services.GetRequiredService<ModelAnswerMatches>()
            .ListFlagged(_owner, _id, Assessment, candidates, Cancel))!;

    private static async Task<Guid> Register(IServiceProvider services)
    {
        var id = await services.GetRequiredService<VisitorAccounts>().Create(Cancel);
        await using var scope = services.CreateAsyncScope();
        var created = await scope.ServiceProvider.GetRequiredService<UserManager<Account>>().CreateAsync(
            new Account { Id = id, Email = EmailOf(id) }, Password);
        Assert.True(created.Succeeded);
        return id;
    }

    private static string EmailOf(Guid account) => $"{account:n}@example.org";
}
