namespace Interview.Questions.Tests.Kinds;

public sealed class TypedAnswerTests
{
    [Theory]
    [InlineData("concurrency/fifty-claims-four-mutexes", "$80")]
    [InlineData("concurrency/fifty-claims-four-mutexes", "80$")]
    [InlineData("concurrency/fifty-claims-four-mutexes", "80 USD")]
    [InlineData("concurrency/fifty-claims-four-mutexes", "4 x 20 = 80")]
    [InlineData("concurrency/redlock-validity", "7.57")]
    [InlineData("concurrency/three-timers-one-lock", "twice")]
    [InlineData("concurrency/update-first-or-last", "500 tps")]
    [InlineData("concurrency/update-first-or-last", "at most 500")]
    [InlineData("failures/two-voters-in-each-zone", "none")]
    [InlineData("failures/crash-during-an-upgrade", "5 nodes")]
    [InlineData("failures/crash-during-an-upgrade", "N=5")]
    [InlineData("replication/from-three-copies-to-five", "R=4")]
    [InlineData("replication/from-three-copies-to-five", "R = 4")]
    [InlineData("replication/from-three-copies-to-five", "4 replicas")]
    [InlineData("failures/payments-on-the-old-primary", "30.000")]
    [InlineData("failures/payments-on-the-old-primary", "30, 000")]
    [InlineData("operations/patching-with-a-zone-to-spare", "3h20m")]
    [InlineData("operations/patching-with-a-zone-to-spare", "3h 20min")]
    [InlineData("storage/a-page-for-every-row", "100MBps")]
    [InlineData("storage/a-page-for-every-row", "98 MB")]
    [InlineData("storage/a-page-for-every-row", "0.1 GB/s")]
    [InlineData("storage/forget-one-customer", "77G")]
    [InlineData("consensus/commit-index-from-five-logs", "index 9")]
    [InlineData("consensus/commit-index-from-five-logs", "９")]
    [InlineData("operations/per-request-or-per-hour", "250 | $520 | $10,400")]
    [InlineData("operations/per-request-or-per-hour", "250 rps | 520 | 10.4k")]
    [InlineData("operations/per-request-or-per-hour", "250/s | 520 | 10400")]
    [InlineData("concurrency/two-saves-of-one-page", "v8 | v7 | 0 | v8 | v9")]
    [InlineData("concurrency/two-saves-of-one-page", "8 | 7 | none | 8 | 9")]
    [InlineData("failures/six-voters-and-a-seventh", "4 of 6 | 2 | 4 of 7 | 3")]
    [InlineData("failures/six-voters-and-a-seventh", "4 | up to 2 | 4 | up to 3")]
    [InlineData("api/load-from-refreshes", "10k/s | 50k/s | 50%")]
    [InlineData("api/load-from-refreshes", "10k | 50k | half")]
    public void A_right_answer_counts_as_people_type_it(string id, string typed)
    {
        var question = OwnBank.Bank.Find(id)!;

        var reading = question.ReadStrictly(typed);

        Assert.Null(reading.Problem);
        Assert.Equal(1, question.GradeAnswer(reading.Response!).Score);
    }

    [Theory]
    [InlineData("80", "How many?", "4*20", "Write just one number.")]
    [InlineData("80", "How many?", "80 or 90", "Write just one number.")]
    [InlineData("80", "How many?", "more than 80", "Write a number.")]
    [InlineData("80", "How many?", "80 dozen", "We can't read “dozen”. Write just the number.")]
    [InlineData("80", "It costs $2. How many cents are left?", "$80", "We can't read “$”. Write just the number.")]
    [InlineData("4", "What's R?", "R=4, W=2", "Write a number.")]
    [InlineData("60", "At 1 request a second, how many arrive per minute?", "60 rps", "Give the number per minute.")]
    [InlineData("500", "How many a second?", "30000 rpm", "Give the number per second.")]
    [InlineData("200 min", "How long?", "3:20", "Write just one number, in min.")]
    [InlineData("2 GB", "How much?", "2 GiB", "Give the number in GB.")]
    [InlineData("2 h", "How long, after two weeks?", "2 weeks", "Give the number in h.")]
    public void What_could_change_the_value_is_questioned(string key, string prompt, string typed, string problem)
    {
        var field = Samples.Read(PartSamples.File($"kind: numeric\nanswer: {key}", prompt));

        Assert.Equal(problem, field.Read(typed).Problem);
    }

    [Theory]
    [InlineData("7.568 s", "", "7.57", 1)]
    [InlineData("7.568 s", "", "7.6", 1)]
    [InlineData("7.568 s", "", "7.56", 0)]
    [InlineData("7.568 s", "", "8", 0)]
    [InlineData("7.568 s", "Give three decimals.", "7.57", 0)]
    [InlineData("99.94%", "", "99.9", 0)]
    [InlineData("31536000", "", "31.5M", 1)]
    [InlineData("5", "", "-5", 0)]
    [InlineData("200 min", "", "3.3 hours", 1)]
    [InlineData("601 s", "", "600", 0)]
    [InlineData("52", "", "fifty-two", 1)]
    [InlineData("101", "", "100", 0)]
    [InlineData("10001", "", "10000", 0)]
    [InlineData("2 GB", "", "2048 MB", 1)]
    [InlineData("2 GB", "", "16 Gb", 1)]
    [InlineData("2 GB", "", "2 Gb", 0)]
    [InlineData("2 GB", "", "2 MB", 0)]
    public void Fields_and_gaps_round_and_convert_alike(string key, string precision, string typed, double score)
    {
        var field = Samples.Read(PartSamples.File($"kind: numeric\nanswer: {key}", $"How much? {precision}"));
        var gap = Samples.Read(PartSamples.File("kind: cloze", "It's {{" + key + "}}. " + precision));

        Assert.All(
            [field, gap], question => Assert.Equal(score, question.GradeAnswer(question.Read(typed).Response!).Score));
    }
}
