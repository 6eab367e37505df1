using System.Globalization;
using AngleSharp.Dom;
using Interview.Questions;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Study.Today;

/// <summary>A test's own count of a ten-day plan's visits and minutes, which it compares with the pages.</summary>
internal sealed partial class PlanTally(QuestionBank bank, List<string> planTopics, AnswerTally answers, int minutes)
{
    private readonly List<(string Topic, string Before)> _sitting = [];
    private readonly HashSet<string> _visitedToday = [with(StringComparer.Ordinal)];
    private Dictionary<string, string> _morning = [];
    private DateOnly _day;
    private int _number;
    private int _topicMinutes;
    private int _laterMinutes;
    private int _dayMinutes;
    private double _spent;
    private double _spentInSitting;
    private string? _announced;

    /// <summary>The last two days start no topics outside the plan, so with most of it solid, they end early.</summary>
    private bool _mayRunOut;

    private bool HasSittingLeft => _topicMinutes - _spent >= 3;

    private double MinutesLeft => _laterMinutes + (HasSittingLeft ? _topicMinutes - _spent : 0);

    /// <summary>The topics that were missed in a quiz or an exam, and still wait for their first visit.</summary>
    private IEnumerable<string> Missed => bank.Topics.Select(topic => topic.Slug)
        .Where(topic => answers.GetStanding(topic) == "Shaky" && !answers.WasVisited(topic));

    public int Count(string standing) => planTopics.Count(topic => answers.GetStanding(topic) == standing);

    /// <summary>Checks Today before the first step, and notes how it divides the day.</summary>
    public void BeginDay(IParentNode today, DateOnly day)
    {
        (_day, _spent) = (day, 0);
        _number++;
        _visitedToday.Clear();
        _morning = answers.Answers.Where(answer => answer.Day < day).DistinctBy(answer => answer.Topic)
            .ToDictionary(answer => answer.Topic, answer => answers.GetStanding(answer.Topic), StringComparer.Ordinal);
        _dayMinutes = ReadNumber(today, ".day header span + span");
        _mayRunOut = _number >= 9 && 2 * Count("Solid") > planTopics.Count;
        Assert.InRange(_dayMinutes, 1, minutes);
        if (!_mayRunOut)
        {
            Assert.True(_dayMinutes == minutes || (_number == 10 && _dayMinutes == 45), $"{_dayMinutes} minutes");
            Assert.Equal(_tomorrowMinutes ?? _dayMinutes, _dayMinutes);
        }

        var others = today.QuerySelectorAll(".day ul li").ToList();
        var topics = others.FindIndex(item => item.Read("button") == "Your topics");
        var listed = others.ConvertAll(item => ReadNumber(item, "small"));
        _laterMinutes = listed.Skip(topics + 1).Sum();
        _topicMinutes = topics < 0 ? _dayMinutes - _laterMinutes : listed[topics];
        if (today.QuerySelector(".day .why") is not null)
        {
            Assert.Contains(
                $"about {_dayMinutes - listed.Sum()} minutes", today.Read(".day .why"), StringComparison.Ordinal);
        }

        CheckToday(today);
    }

    /// <summary>Checks Today between two sittings.</summary>
    public void CheckToday(IParentNode today)
    {
        Assert.Equal($"Today, day {_number} of 10", today.Read(".day header span"));
        Assert.Equal(11 - _number, ReadNumber(today, ".when b"));
        Assert.Equal($"Your {planTopics.Count} topics", today.Read("#topics-heading"));
        Assert.Equal(ListCounts(), today.QuerySelectorAll(".counts .standing").Select(count => count.TextContent));
        if (_spent > 0 && !_mayRunOut)
        {
            Assert.Equal(MinutesLeft, ReadNumber(today, ".day header span + span"), tolerance: 0.5);
        }

        var next = today.QuerySelectorAll(".day ol b").Select(title => title.TextContent).ToList();
        _announced = next.FirstOrDefault();
        var laterMisses = next.Count == 0 ? 0 : Missed.Count(topic => !next.Contains(GetTitle(topic)));
        Assert.Equal(laterMisses, ReadNumber(today, ".day footer span"));
    }

    /// <summary>Checks a step's bar, and that the rules allow the visit that it may begin.</summary>
    public void BeginStep(IParentNode page, string topic, bool isLesson, bool isSecondTry)
    {
        Assert.Equal($"{Math.Max(1, 10 - (int)_spentInSitting)} min left", page.Read(".day-frame span.aside"));
        var standing = answers.GetStanding(topic);
        if (isSecondTry)
        {
            Assert.Equal("Shaky", standing);
            Assert.Contains(_sitting, visit => visit.Topic == topic);
        }

        if (isSecondTry || (_sitting.Count > 0 && _sitting[^1].Topic == topic))
        {
            return;
        }

        Assert.True(_spentInSitting < 8, "A sitting ends with the first visit that passes eight minutes.");
        Assert.True(!isLesson || answers.MissesInARow >= 2, $"{topic} teaches before it asks.");
        Assert.True(isLesson || answers.MissesInARow < 2 || standing != "Shaky", $"{topic} asks after two misses.");
        Assert.True(
            answers.WasVisited(topic) || standing == "Shaky" || !Missed.Any(), $"{topic} comes before a miss.");
        Assert.True(
            answers.WasVisited(topic) || standing != "Started" || Count("New") == 0, $"{topic} comes before new ones.");
        var backOn = answers.Answers.FindLast(answer => answer.Topic == topic)?.Day.AddDays(answers.GetWait(topic));
        Assert.True(standing != "Solid" || !answers.WasVisited(topic) || backOn <= _day, $"{topic} is back early.");
        Assert.True(_visitedToday.Add(topic), $"{topic} has two visits in a day.");
        Assert.Equal(_announced ?? GetTitle(topic), GetTitle(topic));
        _announced = null;
        _sitting.Add((topic, standing));
    }

    public void Spend(double stepMinutes)
    {
        _spent += stepMinutes;
        _spentInSitting += stepMinutes;
    }

    /// <summary>Checks the summary of ten minutes. Returns whether the day has more to do.</summary>
    public bool EndSitting(IParentNode summary)
    {
        if (!_mayRunOut)
        {
            Assert.True(_spentInSitting >= 8 || !HasSittingLeft, $"It ended after {_spentInSitting} minutes.");
            Assert.Equal(MinutesLeft, ReadNumber(summary, ".sitting-end > .aside"), tolerance: 0.5);
            Assert.Equal(HasSittingLeft, summary.Read(".question-actions .primary") == "Another 10 minutes");
        }

        var rows = summary.QuerySelectorAll(".sitting-end li");
        Assert.Equal(_sitting.Select(Describe), rows.Select(row => $"{row.Read("b")}: {row.Read("span")}"));
        foreach (var (visit, row) in _sitting.Zip(rows))
        {
            var back = answers.GetWait(visit.Topic) switch
            {
                1 => "^Back tomorrow$",
                2 => $"^Back on {_day.AddDays(2).DayOfWeek}$",
                _ => @"^Back on .*\d",
            };
            Assert.Matches(back, row.Read("small"));
        }

        _sitting.Clear();
        _spentInSitting = 0;
        return summary.QuerySelector("button.primary") is not null;

        string Describe((string Topic, string Before) visit)
        {
            var now = answers.GetStanding(visit.Topic);
            return $"{GetTitle(visit.Topic)}: {(now == visit.Before ? now : $"{visit.Before} →{now}")}";
        }
    }

    /// <summary>Reads the first number in an element. Pages leave out counts of zero.</summary>
    private static int ReadNumber(IParentNode parent, string selector) =>
        (parent.QuerySelector(selector) is null ? "" : parent.Read(selector)).Split(' ')
            .Where(word => word is [>= '0' and <= '9', ..])
            .Select(word => int.Parse(word, CultureInfo.InvariantCulture))
            .FirstOrDefault();

    private string GetTitle(string topic) => bank.FindTopic(topic)!.Title;

    private IEnumerable<string> ListCounts() =>
        from standing in new[] { "Solid", "Started", "Shaky", "New" }
        where Count(standing) > 0
        select $"{Count(standing)} {standing.ToLowerInvariant()}";
}
