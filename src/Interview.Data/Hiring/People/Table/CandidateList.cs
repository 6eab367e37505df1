using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.People.Table;

/// <summary>A page of a team's candidates. Its counts cover all pages.</summary>
/// <param name="Page">The one-based page number.</param>
/// <param name="AllRows">The rows of all pages, in order, without their invitations.</param>
public sealed record CandidateList(
    IReadOnlyList<ListedCandidate> Rows, int Page, IReadOnlyList<ListedCandidate> AllRows)
{
    /// <summary>The number of rows on all pages.</summary>
    public int ListedCount => AllRows.Count;

    /// <summary>The number of candidates who match the search, in any state.</summary>
    public required int Total { get; init; }

    /// <summary>How many of those have a stage in each state.</summary>
    public required IReadOnlyDictionary<StageState, int> StateCounts { get; init; }

    /// <summary>The sizes of the groups around the passing score. It's empty if the rows aren't grouped.</summary>
    public required IReadOnlyDictionary<RankingGroup, int> GroupCounts { get; init; }

    /// <summary>Whether it ranks interviews that asked different questions.</summary>
    public required bool HasSeveralRankings { get; init; }

    /// <summary>Everything that the member could rank, newest tests first.</summary>
    public required IReadOnlyList<StageSource> Sources { get; init; }

    /// <summary>How many of those who match the search are waiting to be told a decision.</summary>
    public required int UntoldCount { get; init; }

    /// <summary>What the candidates on this page were told, by stage. Hidden decisions have no entry.</summary>
    public required IReadOnlyDictionary<Guid, DecisionStatus> Statuses { get; init; }

    /// <summary>The number of answers that the member has to grade, for each listed test that has any.</summary>
    public required IReadOnlyDictionary<Guid, int> UngradedAnswers { get; init; }

    /// <summary>The addresses of those who haven't started, and whose invitation wasn't delivered.</summary>
    public required IReadOnlyList<string> Undelivered { get; init; }

    /// <summary>The results of the ranked test, if any.</summary>
    public AssessmentOverview? Overview { get; init; }
}

/// <summary>A person with their tests and interviews.</summary>
/// <param name="Main">The stage that put them in this place of the list.</param>
/// <param name="Stages">All stages that the member may connect with it, oldest first.</param>
public sealed record ListedCandidate(HiringStage Main, IReadOnlyList<HiringStage> Stages)
{
    /// <summary>The stage that selecting the row stands for, or null if that isn't clear.</summary>
    public HiringStage? Selectable { get; init; }

    /// <summary>The first address that the member can see, if any.</summary>
    public string? Email =>
        Stages.Prepend(Main).Select(stage => stage.Email).FirstOrDefault(email => !string.IsNullOrEmpty(email));

    /// <summary>The invitations of the unfinished and reopened tests, if the member can invite.</summary>
    public IReadOnlyList<Candidate> Invitations { get; init; } = [];

    /// <summary>Whether someone with another name has their address. Only members who can invite are told.</summary>
    public bool HasSharedEmail { get; init; }

    /// <summary>Whether they typed their address into a public link. Only members who can invite are told.</summary>
    public bool HasUnprovenEmail { get; init; }

    /// <summary>Whether another candidate has that unproven address, which may mean a second attempt.</summary>
    public bool MayBeDuplicate { get; init; }

    /// <summary>Lists their tests, oldest first, or only the one that the query ranks.</summary>
    public IEnumerable<HiringStage> ListTests(CandidateQuery query) =>
        query.Test is null ? Stages.Where(stage => stage.Source.IsTest) : [Main];

    /// <summary>Lists their interviews, oldest first, or only the one that the query ranks.</summary>
    public IEnumerable<HiringStage> ListInterviews(CandidateQuery query) =>
        query.Set is null ? Stages.Where(stage => !stage.Source.IsTest) : [Main];
}
