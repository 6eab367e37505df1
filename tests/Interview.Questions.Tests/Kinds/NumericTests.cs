using Interview.Questions.Kinds.Numeric;

namespace Interview.Questions.Tests.Kinds;

public sealed class NumericTests
{
    private const string Doubt = "Write the number like 12,500.75, with at most 28 digits.";

    private readonly NumericQuestion _seconds = (NumericQuestion)Samples.Read(Samples.Numeric);
    private readonly NumericQuestion _percent = Ask("33.3 %", "0.1 %");
    private readonly NumericQuestion _whole = Ask("1000", "0");

    [Theory]
    [InlineData("9.778", "9.778 s")]
    [InlineData("9.778 s", "9.778 s")]
    [InlineData(" 9.778s ", "9.778 s")]
    [InlineData("9,778 s", "9.778 s")]
    [InlineData("9.7780", "9.778 s")]
    [InlineData("1e3", "1000 s")]
    [InlineData("1.5E-3", "0.0015 s")]
    [InlineData("-2", "-2 s")]
    [InlineData("−2", "-2 s")]
    [InlineData("+2", "2 s")]
    [InlineData("-0", "0 s")]
    [InlineData(",5", "0.5 s")]
    [InlineData("1.234,5", "1234.5 s")]
    [InlineData("1,234.5", "1234.5 s")]
    [InlineData("1,234,567", "1234567 s")]
    public void A_number_is_read_with_or_without_its_unit(string submitted, string response) =>
        Assert.Equal(response, _seconds.Read(submitted).Response);

    [Theory]
    [InlineData("9.778 MB", "Give the number in s.")]
    [InlineData("9 or 10", "Write just one number, in s.")]
    [InlineData("50%", "Give the number in s.")]
    [InlineData("1/0", Doubt)]
    [InlineData("NaN", "Write a number in s.")]
    [InlineData("Infinity", "Write a number in s.")]
    [InlineData("-∞", "Write a number in s.")]
    [InlineData("soon", "Write a number in s.")]
    [InlineData("", "Write a number in s.")]
    [InlineData("\0", "Write a number in s.")]
    [InlineData("٣", "Write a number in s.")]
    [InlineData("1.2.3", Doubt)]
    [InlineData("1e99", Doubt)]
    public void What_is_no_such_number_is_answered_with_what_to_do(string submitted, string problem)
    {
        Assert.Equal(new ResponseReading(null, problem), _seconds.Read(submitted));
        Assert.Throws<ArgumentException>(() => _seconds.GradeAnswer(submitted));
    }

    [Theory]
    [InlineData("2000", "2,000")]
    [InlineData("2000", "2 000")]
    [InlineData("2000", "~2K")]
    [InlineData("2000", "about two thousand")]
    [InlineData("2000", "2,000 pages a second")]
    [InlineData("2000", "2k pages/s")]
    [InlineData("2000", "2000 QPS")]
    [InlineData("2300", "2.3k")]
    [InlineData("2300", "2,3k")]
    [InlineData("2.3", "2,300")]
    [InlineData("20000000", "20 million")]
    [InlineData("20000000", "20M")]
    [InlineData("1500000", "1.5e6")]
    [InlineData("1500000", "1.5 × 10^6")]
    [InlineData("1500000", "1.5x10⁶")]
    [InlineData("1000000", "10^6")]
    [InlineData("0.5", "½")]
    [InlineData("0.5", "50%")]
    [InlineData("1.5", "1½")]
    [InlineData("0.001", "1 in 1,000")]
    [InlineData("50%", "0.5")]
    [InlineData("50%", "1/2")]
    [InlineData("50%", "50 percent")]
    [InlineData("0.5%", "0.5")]
    [InlineData("90 s", "90 Seconds")]
    [InlineData("90 s", "1.5 min")]
    [InlineData("300 s", "5m")]
    [InlineData("0.25 s", "250ms")]
    [InlineData("12000 ms", "12,000 ms")]
    [InlineData("12000 ms", "12k ms")]
    [InlineData("2 GB", "2 gigabytes")]
    [InlineData("2 GB", "2gb")]
    [InlineData("2 MB", "2M")]
    [InlineData("40 Gbit/s", "40 Gbps")]
    public void A_right_number_is_right_however_people_write_it(string answer, string typed)
    {
        var question = Ask(answer, tolerance: null, "How many pages a second can it serve?");

        Assert.Equal(1, question.GradeAnswer(question.Read(typed).Response!).Score);
    }

    [Theory]
    [InlineData("2000", "2", "2")]
    [InlineData("3", "2.000", "2")]
    [InlineData("2000", "2,300", "2300")]
    [InlineData("2.5", "2,300", "2.3")]
    [InlineData("50%", "0.5%", "0.5 %")]
    [InlineData("50%", "0.3", "0.3 %")]
    [InlineData("50%", "1/3", "33.33333333 %")]
    [InlineData("90 s", "90 ms", "0.09 s")]
    public void A_wrong_number_stays_wrong_and_is_kept_as_it_was_meant(string answer, string typed, string response)
    {
        var question = Ask(answer, tolerance: null);

        Assert.Equal(response, question.Read(typed).Response);
        Assert.Equal(0, question.GradeAnswer(response).Score);
    }

    [Theory, InlineData("86.4"), InlineData("86.4 million"), InlineData("86.4M IDs"), InlineData("86,400,000")]
    public void Millions_that_the_prompt_asks_for_may_be_said_again(string typed) =>
        Assert.Equal("86.4", Ask("86.4", "0.1", "How many million IDs do you keep?").Read(typed).Response);

    [Fact]
    public void A_number_that_can_be_the_answer_or_a_known_mistake_is_asked_about()
    {
        var question = Ask("2.3 GB", $"0.05 GB\n{Mistake("2300 GB")}");

        Assert.Equal("Do you mean 2300 GB or 2.3 GB? Write it that way.", question.Read("2,300").Problem);
    }

    [Fact]
    public void Another_unit_is_asked_about()
    {
        Assert.Equal("We can't read “s”. Write just the number.", _whole.Read("1000 s").Problem);
        Assert.Equal("Write a number.", _whole.Read("many").Problem);
        Assert.Equal("Give the number in GB.", Ask("2 GB", tolerance: null).Read("2 s").Problem);
    }

    [Theory]
    [InlineData("2000", "0.5", "2", "2000")]
    [InlineData("12500 ms", "0.5 ms", "12.5 ms", "12500 ms")]
    [InlineData("25%", "1%", "0.25 %", "25 %")]
    [InlineData("2000", "0.5", "3", "3")]
    [InlineData("2000", "1", "2", "2")] // There, "2,000" was asked about.
    public void What_an_earlier_version_misread_is_read_again(
        string answer, string tolerance, string stored, string meant) =>
        Assert.Equal(meant, Ask(answer, tolerance).Reread(stored));

    [Fact]
    public void A_known_mistake_was_not_misread() =>
        Assert.Equal("2 ms", Ask("2000 ms", $"0.5 ms\n{Mistake("2 ms")}").Reread("2 ms"));

    [Theory, InlineData("33.3 %"), InlineData("33.3%"), InlineData("33,3"), InlineData("33.25")]
    public void A_percentage_is_a_number_with_the_unit_percent(string submitted) =>
        Assert.Equal(1, _percent.GradeAnswer(_percent.Read(submitted).Response!).Score);

    [Fact]
    public void A_percentage_is_shown_without_a_blank_and_stored_with_one()
    {
        Assert.Equal("33.3%", _percent.RightAnswer.Plain);
        Assert.Equal("33.3 %", _percent.Read("33.3%").Response);
        Assert.Equal("9.778 s", _seconds.RightAnswer.Plain);
    }

    // 9.778 ± 0.001, ends included, in decimal arithmetic.
    [Theory]
    [InlineData("9.778 s", 1)]
    [InlineData("9.777 s", 1)]
    [InlineData("9.779 s", 1)]
    [InlineData("9.7769999 s", 0)]
    [InlineData("9.7790001 s", 0)]
    [InlineData("-79228162514264337593543950335 s", 0)]
    public void The_tolerance_includes_its_ends(string response, double score) =>
        Assert.Equal(score, _seconds.GradeAnswer(response).Score);

    [Fact]
    public void A_known_mistake_is_named()
    {
        var remark = Assert.Single(_seconds.GradeAnswer("9.88 s").Remarks);

        Assert.Equal(("9.88 s", "clocks agree"), (remark.About.Plain, remark.Misconception));
        Assert.Equal("The <strong>drift</strong> has to be taken off too.", remark.Feedback.Html);
        Assert.Empty(_seconds.GradeAnswer("5 s").Remarks);
    }

    // Both 9.85 and 9.88 are within 0.05 of either response.
    [Theory, InlineData("9.86 s", "half of the drift"), InlineData("9.87 s", "clocks agree")]
    public void Of_two_mistakes_the_nearer_one_is_named(string response, string misconception)
    {
        var question = Samples.Read(Samples.Numeric
            .Replace("tolerance: 0.001 s", "tolerance: 0.05 s")
            .Replace("mistakes:\n", """
                mistakes:
                  - value: 9.85 s
                    misconception: half of the drift
                    feedback: All of it counts.

                """));

        Assert.Equal(misconception, Assert.Single(question.GradeAnswer(response).Remarks).Misconception);
        Assert.Equal(1, question.GradeAnswer("9.82 s").Score); // nearer to 9.85, but right
    }

    [Fact]
    public void A_large_number_is_shown_with_commas_and_kept_without()
    {
        var question = Ask("12000 ms", "0 ms");

        Assert.Equal("12,000 ms", question.RightAnswer.Plain);
        Assert.Equal("12000 ms", question.Read("12000").Response);
    }

    [Fact]
    public void The_answer_is_described_like_a_response() => Assert.Equal("9.778 s", _seconds.RightAnswer.Plain);

    private static string Mistake(string value) =>
        $"mistakes: [{{ value: {value}, misconception: clocks agree, feedback: Mind the unit. }}]";

    private static NumericQuestion Ask(string answer, string? tolerance, string prompt = "How much?") =>
        (NumericQuestion)Samples.Read($"""
            ---
            id: replication/number
            title: T
            kind: numeric
            topic: replication/quorum
            level: 1
            sources: [gifford-1979]
            answer: {answer}
            {(tolerance is null ? "" : $"tolerance: {tolerance}")}
            ---

            {prompt}

            ## Why

            Because.
            """);
}
