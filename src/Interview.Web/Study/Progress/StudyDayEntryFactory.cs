using Interview.Data.Mocks;
using Interview.Data.Sessions;
using Interview.Mocks.Rounds;
using Interview.Playback.Formatting;
using Interview.Practice.Coaching;
using Interview.Practice.Learning;
using Interview.Questions;
using Interview.Web.Interviews.Report;
using Interview.Web.Library.Designs;
using Interview.Web.Library.Questions;
using Interview.Web.Library.Speaking;
using Interview.Web.Library.Topics;
using Interview.Web.Study.History;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Progress;

/// <summary>Describes each kind of a learner's work. Content that the bank no longer has is left out.</summary>
internal sealed class StudyDayEntryFactory(QuestionBank bank, DailyPlan day)
{
    private readonly ILookup<DateOnly, string> _guidesRead = day.History.Deeds
        .Where(action => action.Kind == StudyActionKind.Read && bank.FindTopic(action.Subject) is not null)
        .Distinct()
        .ToLookup(action => action.Day, action => action.Subject);

    public IEnumerable<DateOnly> ReadingDays => _guidesRead.Select(guides => guides.Key);

    /// <summary>Counts the guides that were read on a day. Topics can share one.</summary>
    public int CountGuides(DateOnly date) => _guidesRead[date]
        .DistinctBy(topic => FindGuide(topic)?.CoveredBy?.Topic ?? topic, StringComparer.Ordinal)
        .Count();

    public StudyDayEntry CreateForSession(HistoryEntry run)
    {
        var score = RunHistoryText.FormatScore(run);
        var entry = new StudyDayEntry(GetDay(run.StartedAt), run.Title, SessionLinks.GetUrl(run), score);
        if (!CompleteRuns.IsComplete(bank, run))
        {
            return entry;
        }

        var kind = run.Quiz == ExamGenerator.Slug ? ExamGenerator.Title : "Quiz";
        return entry with { Highlight = $"{kind}: {score}" };
    }

    public IEnumerable<StudyDayEntry> ListMocks()
    {
        var scores = day.ScoredMocks.ToDictionary(item => item.Session.Id, item => item.ScoreText);
        foreach (var mock in day.Mocks)
        {
            var design = bank.Mocks.FirstOrDefault(other => other.Slug == mock.Mock);
            var title = $"Mock: {design?.Title ?? bank.Find(mock.Mock)?.Title ?? mock.Mock}";
            var unscored = mock.Role == MockRole.Interviewer ? "Interviewer" : $"{mock.Minutes} min";
            var result = scores.GetValueOrDefault(mock.Id, unscored);
            var date = GetDay(mock.ScheduledFor ?? mock.CreatedAt);
            yield return new StudyDayEntry(date, title, MockReportEndpoints.GetUrl(mock.Id), result)
            {
                Highlight = scores.ContainsKey(mock.Id) ? $"{title}, {result}" : title,
            };
        }
    }

    public IEnumerable<StudyDayEntry> ListInterviews(IEnumerable<ShortInterview> interviews)
    {
        foreach (var interview in interviews)
        {
            if (interview.FinishedOn is { } date && bank.FindTopic(interview.Topic) is { } topic)
            {
                var title = $"Ten-minute interview: {Titles.ToMidSentence(topic.Title)}";
                var url = $"{SpokenQuestions.GetUrl(topic)}?number={interview.Number}";
                var missed = interview.Answers.Count(answer => answer.IsTested && answer.IsMissed);
                yield return new StudyDayEntry(date, title, url, missed == 0 ? "Done" : $"{missed} missed");
            }
        }
    }

    /// <summary>Lists designs, lookups, scenarios, and coding exercises.</summary>
    public IEnumerable<StudyDayEntry> ListActions() =>
        day.History.Deeds.Distinct().Select(CreateForAction).OfType<StudyDayEntry>();

    /// <summary>Lists each day's topics that were read, or had a new closed question outside a quiz.</summary>
    public IEnumerable<StudyDayEntry> ListTopics(DateOnly start, DateOnly end)
    {
        var answers = day.Learner.Answers.Questions.Values
            .Select(history => history.First)
            .Where(answer => answer.Quiz is null && bank.Find(answer.Question) is not null)
            .Where(answer => day.Syllabus.TopicOf(answer.Question) is not null)
            .ToLookup(answer => (Date: GetDay(answer.At), bank.Find(answer.Question)!.Topic));
        var topicsRead = _guidesRead.SelectMany(guides => guides, (guides, topic) => (Date: guides.Key, Topic: topic));
        var topicsAnswered = answers.Select(group => group.Key);
        return topicsRead.Union(topicsAnswered)
            .Where(key => key.Date >= start && key.Date < end)
            .Select(key => CreateForTopic(key.Date, bank.FindTopic(key.Topic)!, [.. answers[key]]));
    }

    private StudyDayEntry CreateForTopic(DateOnly date, Topic topic, List<PastAnswer> answers)
    {
        var results = new List<string>();
        if (_guidesRead[date].Contains(topic.Slug, StringComparer.Ordinal))
        {
            results.Add("Read");
        }

        if (answers.Count > 0)
        {
            results.Add($"{answers.Count(answer => answer.WasKnown)} of {answers.Count}");
        }

        return new StudyDayEntry(date, topic.Title, ChapterSection.GetUrl(topic), string.Join(" · ", results));
    }

    private StudyDayEntry? CreateForAction(StudyAction action)
    {
        var slug = action.Subject;
        switch (action.Kind)
        {
            case StudyActionKind.ReadDesign or StudyActionKind.Guided
                when bank.Mocks.FirstOrDefault(mock => mock.Slug == slug) is { } design:
                var result = action.Kind == StudyActionKind.Guided ? "Guided" : "Read";
                var url = DesignUrls.GetPageUrl(design);
                return new(action.Day, design.Title, url, result) { Highlight = design.Title };
            case StudyActionKind.ReadLookup when bank.Lookups.FirstOrDefault(page => page.Slug == slug) is { } lookup:
                return new(action.Day, lookup.Title, $"/lookup/{slug}", "Read");
            case StudyActionKind.Ran when bank.Scenarios.FirstOrDefault(text => text.Slug == slug) is { } scenario:
                return new(action.Day, scenario.Title, $"/scenarios/{slug}", "Done");
            case StudyActionKind.Coded when bank.FindExercise(slug) is { } exercise:
                return new(action.Day, exercise.Title, QuestionUrls.Get(exercise), "Solved");
            default:
                return null;
        }
    }

    private Guide? FindGuide(string topic) => bank.Guides.FirstOrDefault(guide => guide.Topic == topic);

    private DateOnly GetDay(DateTimeOffset at) => day.Learner.Answers.GetDay(at);
}
