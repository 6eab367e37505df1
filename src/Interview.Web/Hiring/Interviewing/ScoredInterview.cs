using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Reports;

namespace Interview.Web.Hiring.Interviewing;

/// <summary>A frozen interview that took place, with its candidate in a ranking.</summary>
internal sealed record ScoredInterview(RankedCandidate Candidate, DateTimeOffset At, FrozenResult Result)
{
    /// <summary>Lists the interviews of the ranked candidates, in ranking order.</summary>
    public static List<ScoredInterview> List(
        IEnumerable<RankedCandidate> ranking, IEnumerable<FrozenInterview> interviews) =>
    [
        .. from candidate in ranking
           join interview in interviews on candidate.Id equals interview.Candidate
           where !interview.Result.Stages.IsEmpty
           select new ScoredInterview(candidate, interview.StartedAt!.Value, interview.Result),
    ];
}
