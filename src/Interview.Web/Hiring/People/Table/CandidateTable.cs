using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People.Table;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.People.Table;

/// <summary>What the parts of the candidates page show, and where they link.</summary>
public sealed record CandidateTable(Team Team, CandidateQuery Query, CandidateList List)
{
    /// <summary>What's ranked, or null if everyone is listed.</summary>
    public StageSource? Source { get; init; }

    /// <summary>The ranked candidates with an answer that matches a model answer.</summary>
    public IReadOnlySet<Guid>? Flagged { get; init; }

    public bool CanCurate => Team.Role.Allows(TeamRight.Curate);

    public bool CanReview => Team.Role.Allows(TeamRight.Review);

    public string TeamUrl => $"/teams/{Team.Id}";

    public IEnumerable<HiringStage> Stages => List.Rows.SelectMany(row => row.Stages);

    public bool HasInterviews => List.Sources.Any(source => !source.IsTest) || Stages.OfType<InterviewStage>().Any();

    /// <summary>Returns the URL that a test's or a set's own pages start with.</summary>
    internal string GetBaseUrl(StageSource source) =>
        source.IsTest ? $"{TeamUrl}/assessments/{source.Id}" : $"{TeamUrl}/sets/{source.Id}";

    internal string GetRankingUrl(StageSource? source) =>
        source is null ? $"{TeamUrl}/candidates" : CandidateUrls.GetRanking(Team.Id, source);

    internal string GetUrl(CandidateQuery query) => $"{GetRankingUrl(Source)}{query.ToQueryString()}";

    /// <summary>Returns the URL of another list, with this one's filter, search, and order.</summary>
    internal string GetUrlFor(StageSource? source) =>
        $"{GetRankingUrl(source)}{(Query with { Page = 1 }).ToQueryString()}";

    internal string GetDownloadUrl(string format)
    {
        var query = (Query with { Page = 1 }).ToQueryString();
        if (Source is not null)
        {
            query = query.Add(Source.IsTest ? "test" : "set", $"{Source.Id}");
        }

        return $"{TeamUrl}/candidates.{format}{query}";
    }

    /// <summary>Returns what a stage's candidate was told, or null if that's hidden.</summary>
    internal DecisionStatus? FindStatus(HiringStage stage) => List.Statuses.GetValueOrDefault(stage.Id);

    internal string GetReportUrl(HiringStage stage) =>
        CandidateUrls.GetPage(Team.Id, stage.Assessment, stage.Record);

    /// <summary>Returns a source's title, with whatever tells it from a test that has the same one.</summary>
    internal string GetLabel(StageSource source)
    {
        if (!List.Sources.Any(other => other.IsTest && other != source && other.Title == source.Title))
        {
            return source.Title;
        }

        return source.OpensAt is { } opensAt
            ? $"{source.Title}, from {TimeText.FormatDateTime(opensAt)}"
            : $"{source.Title} (interviews)";
    }

    /// <summary>Lists the stages that the member can select in some rows.</summary>
    internal IEnumerable<HiringStage> ListSelectable(IEnumerable<ListedCandidate> rows) => CanCurate
        ? rows.Select(row => row.Selectable).OfType<HiringStage>().DistinctBy(stage => stage.Id)
        : [];
}
