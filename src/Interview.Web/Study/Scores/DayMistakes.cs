using Interview.Practice.Scoring;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Scores;

/// <summary>The mistakes of a day's rows, in the order in which they're reviewed.</summary>
internal sealed class DayMistakes
{
    private readonly DateOnly _date;

    /// <summary>Collects the mistakes of rows whose questions and drills have all of their tries.</summary>
    public DayMistakes(ScoreDay scores, ScoreText text)
    {
        _date = scores.Date;
        foreach (var row in scores.Rows.Where(row => row.Mistakes > 0).OrderBy(row => row.IsTest))
        {
            Add(row, text);
        }
    }

    /// <summary>The misses that each get a screen.</summary>
    public List<LearnerAnswer> Answers { get; } = [];

    /// <summary>The mistakes that another page explains. They follow the answers.</summary>
    public List<MistakeGroup> Groups { get; } = [];

    public int Count => Answers.Count + Groups.Sum(group => group.Count);

    /// <summary>Whether the review was opened on Progress, for any day, instead of at the end of today.</summary>
    public bool ReturnsToProgress { get; init; }

    /// <summary>The page that the review starts from, and ends on.</summary>
    public string OriginUrl => ReturnsToProgress ? "/progress#scores" : "/";

    /// <summary>Gets the address of an answer's screen, or null if it has none.</summary>
    public string? FindUrl(LearnerAnswer answer)
    {
        var index = answer.IsCorrect ? -1 : Answers.IndexOf(answer);
        return index < 0 ? null : GetUrl(index + 1);
    }

    /// <summary>Gets the address of the review's step with a one-based number, or of what follows the last.</summary>
    public string GetUrl(int number)
    {
        var isAtGroups = number == Answers.Count + 1 && Groups.Count > 0;
        if (number < 1 || (number > Answers.Count && !isAtGroups))
        {
            return OriginUrl;
        }

        // Several groups share one last screen, which links to each.
        if (isAtGroups && Groups is [var only])
        {
            return only.Url;
        }

        var url = $"{DayItemUrls.MistakesUrl}/{number}";
        return ReturnsToProgress ? $"{url}?day={PlanLog.FormatDate(_date)}" : url;
    }

    private void Add(ScoreRow row, ScoreText text)
    {
        var misses = row.Tries.FindAll(answer => !answer.IsCorrect);
        if (row.IsTest && misses.Count != row.Mistakes)
        {
            var url = row.Sitting is { EndedAt: not null } sitting
                ? SessionLinks.GetReviewUrl(sitting.Quiz, sitting.Id)
                : text.FindUrl(row)!;
            Groups.Add(new MistakeGroup($"{row.Kind}: {text.GetTitle(row)}", url, row.Mistakes!.Value));
            return;
        }

        Answers.AddRange(misses.Where(miss => miss.Interview is null));
        var byInterview = misses.Select(miss => miss.Interview).OfType<InterviewDrill>()
            .CountBy(ScoreText.GetInterviewUrl, StringComparer.Ordinal);
        foreach (var (url, count) in byInterview)
        {
            Groups.Add(new MistakeGroup("Short mock", url, count));
        }
    }
}

/// <summary>Mistakes that are explained on a page of their own.</summary>
/// <param name="Title">What they were made in.</param>
internal sealed record MistakeGroup(string Title, string Url, int Count);
