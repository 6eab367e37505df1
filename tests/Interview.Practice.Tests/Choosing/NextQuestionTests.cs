using Interview.Practice.Choosing;
using Interview.Practice.Learning;
using Interview.Practice.Memory;
using Interview.Practice.Ratings;

namespace Interview.Practice.Tests.Choosing;

/// <summary>Questions are named after their topic, level and number, such as <c>locks/2/1</c>.</summary>
public sealed class NextQuestionTests
{
    private static readonly DateTimeOffset Monday = new(2026, 3, 2, 9, 0, 0, TimeSpan.Zero);
    private static readonly SpacedRepetition Schedule = new(FsrsParameters.Default);

    private static readonly Candidate[] Pool =
    [
        .. from topic in new[] { "locks", "clocks", "quorums" }
           from level in Enumerable.Range(1, 5)
           from number in Enumerable.Range(1, 2)
           select new Candidate($"{topic}/{level}/{number}", topic),
    ];

    [Fact]
    public void A_recent_miss_is_reviewed_before_an_old_correct_answer()
    {
        var next = Next(Monday.AddDays(60), Right("clocks/2/1", Monday), Wrong("locks/2/1", Monday.AddDays(58)));

        Assert.Equal("locks/2/1", next!.Question);
        Assert.Equal(0, Assert.IsType<Reason.Due>(next.Why).Retrievability);
    }

    [Fact]
    public void What_is_due_comes_first_and_the_most_forgotten_of_it()
    {
        var next = Next(
            Monday.AddDays(30),
            Right("locks/2/1", Monday),
            Right("locks/2/1", Monday.AddDays(1)),
            Right("clocks/2/1", Monday),
            Wrong("quorums/2/1", Monday.AddDays(29)),
            Right("quorums/2/1", Monday.AddDays(29).AddMinutes(5)));

        Assert.Equal("clocks/2/1", next!.Question);
        Assert.Equal(Monday, Assert.IsType<Reason.Due>(next.Why).LastAt);
    }

    [Fact]
    public void What_was_missed_comes_back_in_its_session_after_three_other_questions_and_not_in_the_next()
    {
        var (missed, now) = (Wrong("locks/2/1", Monday), Monday.AddMinutes(2));
        string[] asked = ["locks/2/1", "clocks/2/1", "clocks/2/2", "quorums/2/1"];

        var again = Next(now, [missed], Wish.Best, asked)!;

        Assert.Equal(("locks/2/1", new Reason.Missed(Monday)), (again.Question, again.Why));
        Assert.NotEqual("locks/2/1", Next(now, [missed], Wish.Best, asked[..3])!.Question);
        Assert.Null(Next(now, [missed], Wish.OnlyDue));
    }

    [Fact]
    public void Then_the_weakest_topic_that_the_last_questions_were_not_about()
    {
        PastAnswer[] answers =
        [
            Right("clocks/1/1", Monday), Right("clocks/2/1", Monday), Right("clocks/2/1", Monday.AddMinutes(10)),
            Wrong("quorums/1/1", Monday), Right("quorums/1/1", Monday.AddMinutes(1)),
            Wrong("quorums/3/1", Monday), Wrong("quorums/3/1", Monday.AddMinutes(1)),
        ];

        var next = Next(Monday.AddMinutes(1), answers, Wish.Best, "quorums/3/1", "clocks/2/1", "locks/1/1")!;

        Assert.StartsWith("quorums/", next.Question, StringComparison.Ordinal);
        Assert.IsType<Reason.WeakTopic>(next.Why);
        Assert.IsType<Reason.NewTopic>(
            Next(Monday.AddMinutes(1), answers, Wish.Best, "locks/1/1", "clocks/2/1", "quorums/3/1")!.Why);
    }

    [Fact]
    public void Then_a_new_topic_in_the_order_of_teaching()
    {
        var next = Next(Monday)!;

        Assert.Equal("locks", Assert.IsType<Reason.NewTopic>(next.Why).Topic);
    }

    [Fact]
    public void Nothing_due_ends_a_session_of_due_reviews()
    {
        Assert.Null(Next(Monday.AddMinutes(1), [Right("locks/1/1", Monday)], Wish.OnlyDue));
        Assert.Equal("locks/1/1", Next(Monday.AddDays(2), [Right("locks/1/1", Monday)], Wish.OnlyDue)!.Question);
    }

    [Fact]
    public void Cramming_repeats_nothing_while_there_is_something_new()
    {
        var asked = new List<string>();
        foreach (var _ in Pool)
        {
            asked.Add(Next(Monday, [], Wish.Cram, [.. asked])!.Question);
        }

        Assert.Equal(Pool.Length, asked.Distinct(StringComparer.Ordinal).Count());
    }

    [Fact]
    public void An_empty_pool_has_no_next_question() =>
        Assert.Null(new NextQuestion(Record([]), Monday).From([], Wish.Best, []));

    [Theory]
    [InlineData(1300)]
    [InlineData(1500)]
    [InlineData(1700)]
    [InlineData(1900)]
    public void New_questions_are_right_in_about_70_to_85_of_100_cases_whoever_learns(double ability)
    {
        var pool = Enumerable.Range(0, 1500)
            .Select(i => new Candidate($"topic-{i / 10}/{1 + (i % 5)}/{i}", $"topic-{i / 10}"))
            .ToList();
        var chance = new Random(1);
        var answers = new List<PastAnswer>();
        var (right, asked) = (0, 0);
        for (var day = 0; day < 200; day++)
        {
            // Ask one new question a day, in cram mode so that no reviews intervene.
            var now = Monday.AddDays(day);
            var question = new NextQuestion(Record(answers), now).From(pool, Wish.Cram, [])!.Question;
            var isRight = chance.NextDouble() < 1 / (1 + Math.Exp((Difficulty(question).Value - ability) / 173.7178));
            answers.Add(new PastAnswer(question, now, isRight ? 1 : 0, isRight ? 1 : 0, MovesSchedule: false));
            if (day >= 20)
            {
                (right, asked) = (right + (isRight ? 1 : 0), asked + 1);
            }
        }

        // Adjacent levels differ by a factor of three in odds, so the nearest may miss the target by that much.
        Assert.InRange((double)right / asked, 0.65, 0.90);
    }

    [Fact]
    public void A_wish_that_does_not_exist_is_refused() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => Next(Monday, [], (Wish)3));

    private static PastAnswer Right(string question, DateTimeOffset at) => new(question, at, 1, 1);

    private static PastAnswer Wrong(string question, DateTimeOffset at) => new(question, at, 0, 0);

    private static Choice? Next(DateTimeOffset now, params PastAnswer[] answers) => Next(now, answers, Wish.Best);

    private static Choice? Next(DateTimeOffset now, PastAnswer[] answers, Wish wish, params string[] asked) =>
        new NextQuestion(Record(answers), now).From(Pool, wish, asked);

    private static LearnerRecord Record(IReadOnlyList<PastAnswer> answers) => new(answers, Schedule, Difficulty);

    private static Rating Difficulty(string question) =>
        QuestionRating.OfLevel(int.Parse(question.Split('/')[1], System.Globalization.CultureInfo.InvariantCulture));
}
