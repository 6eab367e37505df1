using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Questions;
using Interview.Web.Hiring.Interviewing;
using Interview.Web.Hiring.Records;

namespace Interview.Web.Hiring.Reports;

/// <summary>The results of an assessment as tables.</summary>
internal sealed class ExportTables(
    QuestionBank bank,
    AssessmentReports reports,
    AttemptTimes attempts,
    FrozenInterviews interviews,
    CandidateProfiles profiles,
    Scorecards scorecards)
{
    /// <summary>Loads the tables, candidates first. Returns null if the member can't see the assessment.</summary>
    public async Task<ImmutableArray<ExportTable>?> Load(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel)
    {
        if (await reports.GetRanking(user, teamId, assessment, cancel) is not { } ranking
            || await attempts.ListForAssessment(user, teamId, assessment, cancel) is not { } times)
        {
            return null;
        }

        if (await reports.GetStatistics(user, teamId, assessment, cancel) is not { } statistics
            || await interviews.ListForAssessment(user, teamId, assessment, cancel) is not { } allInterviews)
        {
            return null;
        }

        var teamProfiles = await profiles.ListForTeam(user, teamId, cancel) ?? [];
        var assessedProfiles = teamProfiles
            .Where(profile => profile.Records.Any(record => record.Assessment == assessment));
        var interviewedIds = assessedProfiles
            .SelectMany(profile => profile.Records)
            .Where(record => record.InterviewCount > 0)
            .Select(record => record.Id);
        var liveInterviews = await scorecards.List(user, teamId, new(Candidates: [.. interviewedIds]), cancel);
        return
        [
            BuildCandidatesTable(ranking, times),
            BuildQuestionsTable(statistics.Items),
            BuildOptionsTable(statistics.Items),
            BuildInterviewsTable(ScoredInterview.List(ranking, allInterviews)),
            .. ScorecardTables.Build(liveInterviews ?? []),
        ];
    }

    /// <summary>Builds the interviews table, with one row per stage.</summary>
    private static ExportTable BuildInterviewsTable(List<ScoredInterview> interviews) => ExportTable.Of(
        "interviews",
        "Interviews",
        interviews.SelectMany(scored => scored.Result.Stages, (scored, stage) => (Interview: scored, Stage: stage)),
        ("number", "Candidate", entry => entry.Interview.Candidate.Number),
        ("name", "Name", entry => entry.Interview.Candidate.Name),
        ("interview", "Interview", entry => entry.Interview.Result.Report.Title),
        ("date", "Date (UTC)",
            entry => entry.Interview.At.UtcDateTime.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)),
        ("stage", "Stage", entry => entry.Stage.Name),
        ("points", "Points", entry => entry.Stage.Graded == 0 ? null : RoundValue(entry.Stage.Met)),
        ("pointsMarked", "Points marked", entry => entry.Stage.Graded),
        ("email", "Email", entry => entry.Interview.Candidate.Email));

    private static ExportTable BuildOptionsTable(ImmutableArray<ItemReport> items) => ExportTable.Of(
        "options",
        "Options",
        items.SelectMany(
            item => item.Options, (item, option) => (item.Question, option.Option, option.Share, option.IsRight)),
        ("question", "Question", entry => entry.Question.Title),
        ("option", "Option", entry => entry.Option.Text.Plain),
        ("correct", "Correct", entry => entry.IsRight ? "yes" : "no"),
        ("pickedPercent", "Picked (%)", entry => RoundValue(100 * entry.Share)),
        ("misconception", "Misconception", entry => entry.Option.Misconception));

    private static double? RoundValue(double? number) => number is { } known ? Math.Round(known, 2) : null;

    private ExportTable BuildCandidatesTable(
        IEnumerable<RankedCandidate> ranking, IReadOnlyDictionary<Guid, AttemptTime> times) => ExportTable.Of(
        "candidates",
        "Candidates",
        ranking,
        ("number", "Candidate", candidate => candidate.Number),
        ("name", "Name", candidate => candidate.Name),
        ("points", "Points", candidate => RoundValue(candidate.Points)),
        ("pointsPossible", "Points possible", candidate => RoundValue(candidate.Highest)),
        ("likelyFrom", "Likely from", candidate => RoundValue(candidate.LikelyPoints?.Low)),
        ("likelyTo", "Likely to", candidate => RoundValue(candidate.LikelyPoints?.High)),
        ("strongest", "Strongest topic",
            candidate => candidate.Strongest is { } slug ? bank.GetSubjectName(slug) : null),
        ("weakest", "Weakest topic", candidate => candidate.Weakest is { } slug ? bank.GetSubjectName(slug) : null),
        ("minutes", "Minutes", candidate => RoundValue(times.GetValueOrDefault(candidate.Id)?.Took.TotalMinutes)),
        ("reviews", "Reviews", candidate => candidate.Reviews),
        ("needsReview", "Needs review", candidate => candidate.NeedsReview ? "yes" : "no"),
        ("decision", "Decision", candidate => DecisionLabels.GetLabel(candidate)),
        ("group", "Group", candidate => candidate.Group is { } group ? RecordLabels.GetLabel(group) : null),
        ("email", "Email", candidate => candidate.Email),
        ("sentDecision", "Already told",
            candidate => candidate.SentDecision is { } sent ? DecisionLabels.GetLabel(sent) : null));

    private ExportTable BuildQuestionsTable(ImmutableArray<ItemReport> items) => ExportTable.Of(
        "questions",
        "Questions",
        items,
        ("id", "ID", item => item.Question.Id),
        ("title", "Question", item => item.Question.Title),
        ("topic", "Topic", item => bank.GetTopicName(item.Question.GetTopicForTeam())),
        ("level", "Level", item => item.Question.Level),
        ("answers", "Answers", item => item.Statistics.Count),
        ("correctPercent", "Correct (%)", item => RoundValue(item.Statistics.Facility)),
        ("discriminationPercent", "Discrimination (%)", item => RoundValue(item.Statistics.Discrimination?.Index)),
        ("medianSeconds", "Median time (s)", item => RoundValue(item.MedianTime.TotalSeconds)),
        ("review", "To review", ItemConcern.Describe));
}
