using Interview.Data.Bookmarks;
using Interview.Data.Learning;
using Interview.Data.Mocks;
using Interview.Practice.Explain;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Web.Library.Scenarios;
using Interview.Web.Study.Explain;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Scores;

/// <summary>Loads a learner's whole list of scores, and the first tries behind its rows.</summary>
internal sealed class ScoreReader(
    QuestionBank bank, AnswerLog log, ShortMocks interviews, SavedItemStore savedItems, MockScoreReader mocks)
{
    /// <summary>A study day starts at 4 a.m., in a time zone up to 14 hours ahead of UTC.</summary>
    private static readonly TimeSpan EarliestDayStart = TimeSpan.FromHours(4 - 14);

    /// <summary>It ends at 4 a.m. on the next day, in a time zone up to 12 hours behind.</summary>
    private static readonly TimeSpan LatestDayEnd = TimeSpan.FromHours(24 + 4 + 12);

    public async Task<ScoreList> Load(DailyPlan day, CancellationToken cancel = default)
    {
        var dayOf = day.Learner.Answers.GetDay;
        var readTimes = await savedItems.GetReadTimes(day.User, cancel);
        var challenges =
            from story in bank.Stories
            from challenge in story.Challenges
            let id = ChallengeProgress.GetItemId(story, challenge)
            where readTimes.ContainsKey(id)
            select new ScoreRow(ScoreKind.Challenge, id, dayOf(readTimes[id]), readTimes[id])
            {
                Title = $"{ScenarioTitle.Parse(story.Title).Name}: {challenge.Goal}",
            };
        var shortMocks = await interviews.ListForUser(day.User, cancel);
        return day.AnswerScores.Add(shortMocks, dayOf).AddRows(
        [
            .. challenges,
            .. await mocks.ListRows(day.User, dayOf, cancel),
            .. day.Takes.Select(CreateRow),
            .. shortMocks.Where(mock => !mock.Answers.IsEmpty).Select(mock => CreateRow(mock, dayOf)),
        ]);
    }

    /// <summary>Returns the same rows, with all first tries of those that are a day's questions.</summary>
    /// <remarks>The list keeps only the latest days' tries, so those of older days are read from the log.</remarks>
    public async Task<List<ScoreRow>> LoadTries(DailyPlan day, IReadOnlyList<ScoreRow> rows)
    {
        var dates = rows.Where(LacksTries).Select(row => row.Day).Distinct().Order().ToList();
        if (dates.Count == 0)
        {
            return [.. rows];
        }

        var dayOf = day.Learner.Answers.GetDay;
        var replayed = ScoreList.Empty.Add(await interviews.ListForUser(day.User), dayOf);
        foreach (var (start, end) in ListPeriods(dates))
        {
            replayed = replayed.Add(await log.ReadBetween(day.User, start, end), bank, dayOf);
        }

        var tries = replayed.Rows.ToDictionary(row => (row.Kind, row.Id), row => row.Tries);
        return
        [
            .. rows.Select(row =>
                LacksTries(row) ? row with { Tries = tries.GetValueOrDefault((row.Kind, row.Id), []) } : row),
        ];
    }

    private ScoreRow CreateRow(PastTake take) =>
        new(ScoreKind.Explain, ExplainUrls.Get(take.Topic, take.Id), take.Day, take.At)
        {
            Title = bank.FindTopic(take.Topic)?.Title ?? take.Topic,
            Note = FormatVerdict(take),
            OwnAccount = take.Said is { } said ? new Score(said, take.Points) : default,
            Held = take.Held,
            IsRetake = !take.Counts,
        };

    private static string FormatVerdict(PastTake take) => take.Held switch
    {
        null => "Not decided",
        true => take.WasRun ? "It worked" : "Correct",
        false => take.WasRun ? "It broke" : "Wrong",
    };

    /// <summary>A short mock's scores are in its day's other rows. This one only leads to its words.</summary>
    private ScoreRow CreateRow(ShortMock interview, Func<DateTimeOffset, DateOnly> dayOf)
    {
        var url = ExplainUrls.GetShortMockUrl(interview.Topic, interview.Number);
        return new ScoreRow(ScoreKind.Explain, url, dayOf(interview.ChangedAt), interview.ChangedAt)
        {
            Title = bank.FindTopic(interview.Topic)?.Title ?? interview.Topic,
            Note = "Short mock",
            IsOnlyListed = true,
        };
    }

    private static bool LacksTries(ScoreRow row) => row.IsPractice && row.Tries.Count < row.Answered.Total;

    /// <summary>Lists the periods that cover some days in any time zone, without overlapping.</summary>
    private static List<(DateTimeOffset Start, DateTimeOffset End)> ListPeriods(List<DateOnly> sortedDates)
    {
        var periods = new List<(DateTimeOffset Start, DateTimeOffset End)>();
        foreach (var date in sortedDates)
        {
            var midnight = new DateTimeOffset(date, TimeOnly.MinValue, TimeSpan.Zero);
            var start = midnight + EarliestDayStart;
            var end = midnight + LatestDayEnd;
            if (periods.Count > 0 && periods[^1].End >= start)
            {
                periods[^1] = (periods[^1].Start, end);
            }
            else
            {
                periods.Add((start, end));
            }
        }

        return periods;
    }
}
