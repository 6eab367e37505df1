using Interview.Data.Questions;
using Interview.Playback.Formatting;
using Interview.Practice.Coaching;
using Interview.Practice.Estimates;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Web.Library.Speaking;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Study.Today;

/// <summary>Describes the items on a learner's lists: what to do, and why.</summary>
internal sealed class DayText(QuestionBank bank, SpokenQuestions spoken)
{
    private const int MaxNamedSubjects = 2;
    private const int CommonDesignCount = 10;
    private const int DaysInWeek = 7;

    /// <summary>Rounds to whole minutes, with a minimum of one.</summary>
    public static int RoundMinutes(double minutes) => Math.Max(1, (int)Math.Round(minutes));

    public static string GetTitle(RoundKind round) => round switch
    {
        RoundKind.Design => "System design",
        RoundKind.Distributed => "Distributed systems in depth",
        _ => "Concurrency",
    };

    /// <summary>The title of a topic, or of one of the learner's own questions.</summary>
    public string GetTopicTitle(DailyPlan day, string slug) =>
        bank.FindTopic(slug)?.Title
        ?? day.Own.FirstOrDefault(question => question.Id == slug)?.Title
        ?? (OwnQuestions.IsOwn(slug) ? "A question that you deleted" : slug);

    /// <summary>Gets the title of an open gap.</summary>
    public string GetTitle(DailyPlan day, StudyGap gap)
    {
        if (gap.Kind == GapKind.Redo)
        {
            return day.Advice.Last(advice => advice.Step.Subject == gap.Subject).Step.Why;
        }

        if (spoken.FindStage(gap.Subject) is not { } found)
        {
            return GetTopicTitle(day, gap.Subject);
        }

        var (mock, stage) = found;
        return $"{stage.Title}: {GetDesignSubject(mock)}";
    }

    public string GetTitle(DailyPlan day, DayItem item) => item.Activity switch
    {
        Activity.StillOpen => GetTitle(day, item.Gap!),
        Activity.Topics => "Your topics",
        Activity.Lookup => $"Read: {GetLookup(item).Title}",
        Activity.Code => $"Write the code: {bank.FindExercise(item.Subjects[0])!.Title}",
        Activity.ReadDesign => $"Read a design: {GetDesignSubject(GetDesign(item))}",
        Activity.GuidedDesign => GetDesign(item).Title,
        Activity.TimedDesign => $"Mock interview: {GetDesignSubject(GetDesign(item))}",
        Activity.Exam => "Take an exam",
        _ => "Read your page for the day",
    };

    /// <summary>What a day is about, in a few words.</summary>
    public string GetTitle(DailyPlan day, DayList list)
    {
        var designOrExam = list[Activity.TimedDesign] ?? list[Activity.GuidedDesign] ?? list[Activity.Exam];
        if (designOrExam is not null)
        {
            return GetTitle(day, designOrExam);
        }

        if (list[Activity.Topics] is { Subjects.IsEmpty: false } topics)
        {
            return FormatSubjects(topics);
        }

        if (list[Activity.DayPage] is not null)
        {
            return "Your last day";
        }

        if (list[Activity.Topics] is not null)
        {
            return "Topics that come back";
        }

        return list.Items.IsEmpty ? "Nothing to do" : GetTitle(day, list.Items[0]);
    }

    /// <summary>Says why a topic is visited, in a few words.</summary>
    public static string GetReason(Visit visit) => visit switch
    {
        { Reason: VisitReason.Missed } => "You missed it earlier",
        { Reason: VisitReason.Known } => "You got it right once",
        { Before: TopicStanding.Shaky } => "You missed it last time",
        { Before: TopicStanding.Solid } => "Is it still solid?",
        { Reason: VisitReason.New } => "New to you",
        _ => "It's back today",
    };

    /// <summary>Says when a topic comes back, such as <c>Back on Monday</c>.</summary>
    public static string DescribeReturn(DailyPlan day, string subject)
    {
        var date = day.Coached.Progress.FindReturn(subject)?.BackOn;
        return (date?.DayNumber - day.Date.DayNumber) switch
        {
            null => "",
            <= 1 => "Back tomorrow",
            < DaysInWeek => $"Back on {date!.Value.DayOfWeek}",
            _ => $"Back on {TimeText.FormatShortDate(date!.Value)}",
        };
    }

    /// <summary>Names a day's two longest items, such as <c>an exam and your topics</c>.</summary>
    public static string Summarize(DayList list)
    {
        var names = list.Items.OrderByDescending(item => item.Minutes).Select(item => item.Activity switch
        {
            Activity.Topics => "your topics",
            Activity.Exam => "an exam",
            Activity.TimedDesign => "a mock interview",
            Activity.GuidedDesign or Activity.ReadDesign => "a design",
            Activity.Code => "a coding exercise",
            Activity.DayPage => "your page for the day",
            Activity.Lookup => "some reading",
            _ => "some practice",
        });
        return string.Join(" and ", names.Distinct(StringComparer.Ordinal).Take(2));
    }

    public string GetReason(DailyPlan day, DayItem item) => item.Activity switch
    {
        Activity.Topics => "Ten minutes at a time.",
        Activity.StillOpen => GetReason(day, item.Gap!),
        Activity.Lookup => "One page on what it's for, and what interviewers ask next.",
        Activity.Code => "Backend interviews ask you to write code.",
        Activity.ReadDesign => "See one whole answer before you build your own.",
        Activity.GuidedDesign =>
            $"Step by step, with a strong answer after each. {DescribeFrequency(GetDesign(item))}",
        Activity.TimedDesign => "Against the clock, while you're fresh.",
        Activity.Exam => "30 questions for your interview. What you miss goes into your plan.",
        _ => "One page to print, or to read on the way.",
    };

    public MockInterview GetDesign(DayItem item) => bank.Mocks.First(mock => mock.Slug == item.Subjects[0]);

    /// <summary>"Design a chat app" is about "a chat app".</summary>
    public static string GetDesignSubject(MockInterview mock) =>
        mock.Title.StartsWith("Design ", StringComparison.Ordinal) ? mock.Title["Design ".Length..] : mock.Title;

    private static string GetReason(DailyPlan day, StudyGap gap)
    {
        if (gap.Kind == GapKind.Asked)
        {
            return "You were asked this in an interview. Answer it aloud.";
        }

        if (day.Advice.LastOrDefault(entry => entry.Gap == gap) is { } advice)
        {
            return advice.Why;
        }

        var mock = day.Timed.LastOrDefault(design => design.Weakest.Any(stage => stage.Question == gap.Subject));
        if (mock is null)
        {
            return "Say it once more.";
        }

        var points = mock.Weakest.First(stage => stage.Question == gap.Subject).Points;
        var missed = points.Count - points.Sum;
        var source = mock.IsSelfAssessed ? "By your own grades" : "In your mock";
        return $"{source}, you missed {missed} of {Numbers.Pluralize(points.Count, "point")} here. Say it once more.";
    }

    private Lookup GetLookup(DayItem item) => bank.Lookups.First(lookup => lookup.Slug == item.Subjects[0]);

    private string DescribeFrequency(MockInterview design)
    {
        if (design.Rank is null)
        {
            return "";
        }

        var moreCommonCount = bank.Mocks.Count(mock => mock.IsDesign && mock.Rank < design.Rank);
        return moreCommonCount < CommonDesignCount ? "It's one of the most common designs." : "";
    }

    private string FormatSubjects(DayItem topics)
    {
        var subjects = topics.Subjects.CountBy(topic => bank.FindTopic(topic)!.Subject.ShortTitle)
            .OrderByDescending(subject => subject.Value).Select(subject => subject.Key).ToList();
        return string.Join(" · ", subjects.Take(MaxNamedSubjects));
    }
}
