using System.Collections.Immutable;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Reports;
using Interview.Mocks.Sessions;
using Interview.Playback.Formatting;
using Interview.Practice;
using Interview.Questions;
using Interview.Web.Hiring.PassingScores;
using Interview.Web.Hiring.People;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Reports;

/// <summary>A candidate's page, with their tests, interviews, and decisions. It shows one test in detail.</summary>
public sealed partial class CandidatePage
{
    private const int MinQuestionsPerRow = 2;

    private CandidateProfile? _profile;
    private CandidateRecord? _record;
    private Assessment? _assessment;
    private AttemptTime? _time;
    private CandidateReport? _report;
    private IReadOnlyList<LiveInterview> _liveInterviews = [];
    private IReadOnlyList<FrozenInterview> _frozenInterviews = [];
    private IReadOnlyList<CandidateProfile> _similar = [];

    /// <summary>The ID of the record's assessment.</summary>
    [Parameter] public Guid AssessmentId { get; set; }

    /// <summary>The ID of one of the candidate's records.</summary>
    [Parameter] public Guid CandidateId { get; set; }

    [Inject] private CandidateProfiles Profiles { get; set; } = null!;

    [Inject] private Assessments Assessments { get; set; } = null!;

    [Inject] private AssessmentReports Reports { get; set; } = null!;

    [Inject] private CandidateResults Results { get; set; } = null!;

    [Inject] private FrozenInterviews FrozenInterviews { get; set; } = null!;

    [Inject] private Scorecards Scorecards { get; set; } = null!;

    [Inject] private QuestionBank Bank { get; set; } = null!;

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private ImmutableArray<(string Group, Tally Tally)> Topics =>
    [
        .. _report!.Topics.Where(topic => topic.Tally.Count >= MinQuestionsPerRow)
            .Select(topic => (Bank.GetTopicName(topic.Topic), topic.Tally)),
    ];

    private ImmutableArray<(string Group, Tally Tally)> Levels =>
    [
        .. _report!.Levels.Where(level => level.Tally.Count >= MinQuestionsPerRow)
            .OrderBy(level => level.Level)
            .Select(level => (LevelLabels.GetLabel(level.Level), level.Tally)),
    ];

    private string AssessmentUrl => $"{TeamUrl}/assessments/{AssessmentId}";

    /// <summary>This page's URL, which is also the prefix of its action URLs.</summary>
    private string PageUrl => CandidateUrls.GetPage(Id, AssessmentId, CandidateId);

    private bool CanCurate => Role.Allows(TeamRight.Curate);

    private bool CanReopen => CanCurate && _report?.Candidate is { HasWithdrawn: false, NeedsScorecard: false };

    private bool CanEditCandidate => CanCurate && _record!.Name is not null;

    private bool CanInterview => Role.Allows(TeamRight.Review) && _record!.Name is not null;

    private List<CandidateRecord> OtherTests =>
        [.. _profile!.Records.Where(record => record.TestTitle is not null && !IsShownInDetail(record))];

    private bool HasInterviewAboutTest => _liveInterviews.Any(interview => interview.Candidate.Id == CandidateId
        && interview is { IsAboutTest: true, Status: not LiveInterviewStatus.Canceled });

    private List<Guid> UsedSets =>
    [
        .. _liveInterviews.Where(interview => interview.Status != LiveInterviewStatus.Canceled)
            .Select(interview => interview.Set),
    ];

    private bool OwesScorecard => _liveInterviews.Any(interview => interview.IsOwed);

    private ImmutableArray<Evidence> ClockChanges =>
        _report!.Evidence.RemoveAll(evidence => !Evidence.ClockChanges.Contains(evidence.Kind));

    private bool IsLastClockChangeOutage => ClockChanges is [.., { Kind: EvidenceKind.Outage }];

    internal static string DescribeScore(CandidateReport report)
    {
        var candidate = report.Candidate;
        var score = $"{ScoreScaleText.FormatScore(candidate.Points)} of {Numbers.Format(candidate.Highest)} points";
        if (candidate.NeedsReview || candidate.LikelyPoints is not { } likely)
        {
            return $"{score} so far.";
        }

        return $"{score}, likely {report.Scale.FormatPoints(likely.Low)} to {report.Scale.FormatPoints(likely.High)}.";
    }

    /// <inheritdoc/>
    protected override async Task LoadData()
    {
        _profile = await Profiles.Find(User, Id, CandidateId);
        _record = await FindRecord();
        if (_profile is null || _record is null)
        {
            return;
        }

        // The page of a finished test has everything that this one would, and the answers too.
        if (!_record.HasResult && _profile.Main.HasResult && HttpMethods.IsGet(Context.Request.Method))
        {
            Navigation.NavigateTo(CandidateUrls.GetPage(Id, _profile.Main));
        }

        if (_record.HasResult)
        {
            await LoadTest();
        }

        await LoadInterviews([.. _profile.Records.Select(other => other.Id)]);
        if (CanEditCandidate)
        {
            var similar = await Profiles.ListSimilar(User, Id, _profile.Name) ?? [];
            _similar = [.. similar.Where(MayBeSamePerson)];
        }
    }

    private string GetLead()
    {
        if (_report is not null)
        {
            return $"{DescribeScore(_report)} Started on {TimeText.FormatDateTime(_time!.StartedAt)}, "
                + $"and took {TimeText.FormatDuration(_time.Took)}.";
        }

        return _record!.Status == InvitationStatus.Started
            ? "This attempt is running. You can read the report and make a decision once it ends."
            : string.Join(", ", _profile!.Emails);
    }

    private bool IsShownInDetail(CandidateRecord record) => record == _record && _report is not null;

    // Profiles that both have an email address are usually two people, and the hint to merge them can't be dismissed.
    private bool MayBeSamePerson(CandidateProfile other) =>
        other.Main.Id != _profile!.Main.Id && (!other.Emails.Any() || !_profile.Emails.Any());

    private async Task LoadTest()
    {
        _assessment = await Assessments.Find(User, Id, AssessmentId);
        _time = (await Results.Find(User, Id, AssessmentId, CandidateId))?.Time;
        if (_assessment is null || _time is null)
        {
            return;
        }

        _report = await Reports.GetReport(User, Id, CandidateId);
        _frozenInterviews = await FrozenInterviews.ListForCandidate(User, Id, CandidateId) ?? [];
    }

    private async Task LoadInterviews(List<Guid> records)
    {
        // An interview's date could tell a grader whose answers these are.
        var interviews = await Scorecards.List(User, Id, new(Candidates: records)) ?? [];
        _liveInterviews = [.. interviews.Where(interview => interview.IsOnPanel || _report?.CanGrade != true)];
    }

    /// <summary>An update can move an invitation to the assessment that replaced the one in the URL.</summary>
    private async Task<CandidateRecord?> FindRecord()
    {
        var record = _profile?.Records.FirstOrDefault(other => other.Id == CandidateId);
        if (record is null || record.Assessment == AssessmentId)
        {
            return record;
        }

        var named = await Assessments.FindCurrent(User, Id, AssessmentId);
        var actual = await Assessments.FindCurrent(User, Id, record.Assessment);
        if (named is null || named.Id != actual?.Id)
        {
            return null;
        }

        AssessmentId = record.Assessment;
        return record;
    }
}
