using Interview.Playback.Formatting;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Web.Library.Speaking;

namespace Interview.Web.Study.Today;

/// <summary>Describes the items on a learner's lists: what to do, and why.</summary>
internal sealed class DayText(QuestionBank bank, SpokenQuestions spoken)
{
    private const int MaxNamedTopics = 3;
    private const int MaxNamedSubjects = 2;
    private const int CommonDesignCount = 10;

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
        bank.FindTopic(slug)?.Title ?? day.Own.FirstOrDefault(question => question.Id == slug)?.Title ?? slug;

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
        Activity.Reviews => $"Review {Numbers.Pluralize(item.Subjects.Length, "topic")}",
        Activity.StillOpen => GetTitle(day, item.Gap!),
        Activity.NewTopics => $"Learn {Numbers.Pluralize(item.Subjects.Length, "topic")}",
        Activity.Lookup => $"Read: {GetLookup(item).Title}",
        Activity.Code => $"Write the code: {bank.FindExercise(item.Subjects[0])!.Title}",
        Activity.Explain => $"Explain {Numbers.Pluralize(item.Subjects.Length, "topic")}",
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

        if (list[Activity.NewTopics] is { } topics)
        {
            return FormatSubjects(topics);
        }

        if (list[Activity.DayPage] is not null)
        {
            return "Final review";
        }

        if (list[Activity.StillOpen] is not null)
        {
            return "What's still open";
        }

        if (list[Activity.Reviews] is not null)
        {
            return "Reviews";
        }

        return list.Items.IsEmpty ? "Nothing to review" : GetTitle(day, list.Items[0]);
    }

    /// <summary>Names a day's two longest items, such as <c>an exam and 12 reviews</c>.</summary>
    public static string Summarize(DayList list)
    {
        var names = list.Items.OrderByDescending(item => item.Minutes).Select(item => item.Activity switch
        {
            Activity.Reviews => Numbers.Pluralize(item.Subjects.Length, "review"),
            Activity.NewTopics => $"{Numbers.Pluralize(item.Subjects.Length, "topic")} to learn",
            Activity.Exam => "an exam",
            Activity.TimedDesign => "a mock interview",
            Activity.GuidedDesign or Activity.ReadDesign => "a design",
            Activity.Explain => $"{Numbers.Pluralize(item.Subjects.Length, "topic")} to explain",
            Activity.Code => "a coding exercise",
            Activity.DayPage => "your page for the day",
            Activity.Lookup => "some reading",
            _ => "some practice",
        });
        return string.Join(" and ", names.Distinct(StringComparer.Ordinal).Take(2));
    }

    public string GetReason(DailyPlan day, DayItem item) => item.Activity switch
    {
        Activity.Reviews => DescribeReviews(item),
        Activity.NewTopics or Activity.Explain => FormatTopics(day, item),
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

    /// <summary>What's left of an item that was started, such as <c>6 topics left</c>.</summary>
    public static string FormatRest(DayItem item) => item.Lessons.IsEmpty
        ? $"{Numbers.FormatPercent(item.Progress)} done"
        : $"{Numbers.Pluralize(item.Lessons.Count(lesson => !lesson.IsDone), "topic")} left";

    public MockInterview GetDesign(DayItem item) => bank.Mocks.First(mock => mock.Slug == item.Subjects[0]);

    /// <summary>"Design a chat app" is about "a chat app".</summary>
    public static string GetDesignSubject(MockInterview mock) =>
        mock.Title.StartsWith("Design ", StringComparison.Ordinal) ? mock.Title["Design ".Length..] : mock.Title;

    private static string DescribeReviews(DayItem item)
    {
        var lineCount = item.StepsLeft.Count(step => step.Kind == StepKind.Recall);
        var questionCount = item.ToAnswer.Count();
        var lines = $"{Numbers.Pluralize(lineCount, "line")} from memory";
        var questions = Numbers.Pluralize(questionCount, "question");
        return (lineCount, questionCount) switch
        {
            (0, _) => questions,
            (_, 0) => lines,
            _ => $"{lines}, and {questions}",
        };
    }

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

    private string FormatTopics(DailyPlan day, DayItem item)
    {
        var titles = item.Subjects.Take(MaxNamedTopics).Select(topic => GetTopicTitle(day, topic)).ToList();
        if (item.Subjects.Length > MaxNamedTopics)
        {
            titles.Add($"and {item.Subjects.Length - MaxNamedTopics} more");
        }

        return string.Join(" · ", titles);
    }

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
