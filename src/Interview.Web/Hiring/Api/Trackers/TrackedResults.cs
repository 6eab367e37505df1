using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Integrations;
using Interview.Data.Hiring.Reports;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Hiring.People;
using Interview.Web.Hiring.Records;
using Interview.Web.Hiring.Reports;

namespace Interview.Web.Hiring.Api.Trackers;

/// <summary>Loads candidate results for applicant tracking systems. A score is omitted until it's final.</summary>
internal sealed class TrackedResults(TrackedCandidates tracked, Candidates candidates, CandidateResults results)
{
    /// <summary>Returns a candidate's status and result, or null if the team has no such candidate.</summary>
    public async Task<TrackedResult?> Find(CallerIdentity caller, Guid candidate, CancellationToken cancel)
    {
        var (key, team) = caller;
        if (await tracked.FindAssessment(key, team, candidate, cancel) is not { } assessment
            || await candidates.Find(key, team, assessment, candidate, cancel) is not { } invited)
        {
            return null;
        }

        var report = CandidateUrls.GetPage(team, assessment, candidate);
        var result = await results.Find(key, team, assessment, candidate, cancel);
        return result is { Candidate.IsFinal: true }
            ? new TrackedResult(invited, report, ComputePercent(result.Candidate), [.. ListFacts(invited, result)])
            : new TrackedResult(invited, report, Percent: null, [.. ListFacts(invited)]);
    }

    private static double ComputePercent(RankedCandidate candidate) =>
        candidate.Highest > 0 ? Math.Round(100 * candidate.Points / candidate.Highest, 1) : 0;

    private static IEnumerable<TrackedFact> ListFacts(Candidate invited)
    {
        if (invited is { StartedAt: null, Status: not InvitationStatus.Withdrawn })
        {
            var deadline = invited.Deadline.UtcDateTime.ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
            yield return new("deadline", "Start by", $"{deadline} UTC");
        }

        if (invited.Status == InvitationStatus.Undelivered)
        {
            yield return new("email", "Email", EmailStatusLabels.DescribeFailure(invited.EmailState)!);
        }
    }

    private static IEnumerable<TrackedFact> ListFacts(Candidate invited, CandidateResult result)
    {
        var candidate = result.Candidate;
        var points =
            string.Create(CultureInfo.InvariantCulture, $"{candidate.Points:0.##} of {candidate.Highest:0.##}");
        yield return new("points", "Points", points);
        if (candidate.Group is { } group)
        {
            yield return new("group", "Group", RecordLabels.GetLabel(group));
        }

        yield return new("decision", "Decision", DecisionLabels.GetLabel(candidate.Decision));
        if (candidate.Decision != Decision.Open)
        {
            var stage = candidate.DecidedInterview is { } title ? $"Interview: {title}" : "Test";
            yield return new("round", "Round", stage);
        }

        yield return new("minutes", "Minutes", (int)Math.Ceiling(result.Time.Took.TotalMinutes));
        if (invited.Status == InvitationStatus.Withdrawn)
        {
            yield return new("application", "Application", "Withdrawn by the candidate");
        }
    }
}

/// <summary>A candidate's status and score, as reported to an applicant tracking system.</summary>
/// <param name="Candidate">Their invitation.</param>
/// <param name="Report">The URL of the candidate's report.</param>
/// <param name="Percent">Their share of the points, from 0 to 100; null until it's final.</param>
/// <param name="Facts">The details to show beside the status.</param>
internal sealed record TrackedResult(
    Candidate Candidate, string Report, double? Percent, ImmutableArray<TrackedFact> Facts)
{
    /// <summary>The invitation's status until the score is final.</summary>
    public string Status => Percent is null ? $"{Candidate.Status}" : "Complete";
}

/// <summary>A labeled detail that an applicant tracking system shows next to a score.</summary>
/// <param name="Id">The machine-readable name.</param>
/// <param name="Label">The display name.</param>
/// <param name="Value">A text, or a number of minutes.</param>
internal sealed record TrackedFact(string Id, string Label, object Value);
