using Interview.Questions.Checking;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Questions.Kinds.TrueFalse;

namespace Interview.Questions.Tests.Checking;

public sealed class ShippedKeyTests(ITestOutputHelper output)
{
    private static QuestionBank Bank => OwnBank.Bank;

    [Fact]
    public void Every_false_key_that_is_tied_to_a_run_is_refuted()
    {
        var proved = Bank.Questions.Where(KeyProof.AgreesWithRun).ToList();
        var falsified = proved.SelectMany(ListFalseKeys).ToList();
        output.WriteLine($"{falsified.Count} false keys in {proved.Count} questions.");

        Assert.NotEmpty(falsified);
        Assert.All(falsified, question => Assert.Contains(KeyProof.Prove(question), claim => !claim.Holds));
    }

    [Theory]
    [InlineData("concurrency/oversell-one-update", true)]
    [InlineData("concurrency/forty-second-job", true)]
    [InlineData("concurrency/refund-during-checkout", true)]
    [InlineData("concurrency/redlock-restart", true)]
    [InlineData("partitioning/customer-shard-key", false)]
    [InlineData("failures/myth-fail-stop", false)]
    [InlineData("transactions/an-event-is-skipped", false)]
    [InlineData("messaging/myth-checked-in-time", true)]
    public void Only_a_model_or_the_engine_earns_the_badge(string id, bool hasBadge) =>
        Assert.Equal(hasBadge, Coverage.IsProved(Bank.Find(id)!));

    [Fact]
    public void No_shipped_question_runs_a_script_or_lists_its_options_apart()
    {
        var runs = Bank.Questions.Concat(Bank.ReservedQuestions).Where(question => question.Run is not null).ToList();
        output.WriteLine($"{Bank.Questions.Count(Coverage.IsProved)} questions have the badge.");

        Assert.All(runs, question => Assert.False(question.Run!.HasScript, question.Id));
        Assert.All(
            runs.OfType<ChoiceQuestion>(),
            question => Assert.True(question.Run!.Options.IsEmpty || question.Run.HasOptionBlocks));
    }

    [Theory]
    [InlineData("concurrency/fencing-stale-holder", "lease-and-fence?")]
    [InlineData("concurrency/optimistic-zero-rows", "its program")]
    [InlineData("replication/quorum-overlap", "quorum?")]
    [InlineData("replication/two-of-six-nodes-down", "quorum?")]
    [InlineData("replication/two-edits-two-regions", "multi-leader?")]
    [InlineData("failures/failover-across-a-broken-link", "partition?")]
    [InlineData("failures/cap-cut-off-side", "partition?")]
    [InlineData("failures/five-nodes-two-data-centers", "cluster-size?")]
    [InlineData("failures/old-leader-reads", "stale-leader?")]
    [InlineData("resilience/open-breaker", "circuit-breaker?")]
    [InlineData("failures/fourth-etcd-node", "cluster-size?")]
    [InlineData("consensus/old-term-entry", "raft-figure8?")]
    [InlineData("consensus/homegrown-raft", "the Raft simulator")]
    [InlineData("consistency/four-reports", "the history checker")]
    [InlineData("consistency/reads-on-the-primary", "its program")]
    [InlineData("consistency/edit-that-disappears", "read-your-writes?")]
    [InlineData("ordering/unsubscribe-and-a-fast-clock", "lww-skew?")]
    public void The_main_quiz_runs_on_the_real_models(string id, string subject)
    {
        var question = Bank.Find(id)!;

        Assert.True(Coverage.IsProved(question));
        Assert.All(
            KeyProof.Prove(question), claim => Assert.StartsWith(subject, claim.Scenario, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("concurrency/refund-during-checkout", "] At $120", "] At $130")]
    [InlineData("concurrency/refund-during-checkout", "] At $120", "] At €120")]
    [InlineData("concurrency/lock-for-a-nightly-import", "TTL of 1 minute,", "TTL of 1 hour,")]
    [InlineData("concurrency/lock-for-a-nightly-import", "renewed every 20 seconds", "renewed every 90 seconds")]
    [InlineData("resilience/open-breaker", "[x] After 20 more seconds", "[x] After 20 more minutes")]
    [InlineData("failures/fourth-etcd-node", "for two followers instead of one", "for four followers")]
    [InlineData("consistency/four-reports", "a read and got $10", "a read and got $11")]
    [InlineData("consistency/four-reports", "a read and got $10", "a read and got €10")]
    [InlineData("resilience/open-breaker", "[x] After 20 more", "[x] After thirty more")]
    [InlineData("ordering/unsubscribe-and-a-fast-clock", "[x] At 12:06", "[x] At 12:04")]
    public void A_changed_number_or_unit_in_a_key_is_refuted(string id, string good, string bad)
    {
        var changed = Bank.Restore(id, Bank.Find(id)!.Source.Replace(good, bad, StringComparison.Ordinal));

        var fault = Assert.Single(AnswerProof.Lint(changed));
        Assert.Contains("has no such number", fault.Problem, StringComparison.Ordinal);
        Assert.False(Coverage.IsProved(changed));
    }

    private static IEnumerable<Question> ListFalseKeys(Question question) => question switch
    {
        SingleChoiceQuestion single => single.Options.Where(option => !option.IsRight)
            .Select(wrong => Mark(single, option => option == wrong)),
        ChoiceQuestion multiple => multiple.Options.Select(
            flipped => Mark(multiple, option => option.IsRight != (option == flipped))),
        TrueFalseQuestion statement => [statement with { Answer = !statement.Answer }],
        NumericQuestion numeric => ListWrongNumbers(numeric)
            .Select(value => numeric with { Answer = new Quantity(value, numeric.Unit) }),
        PredictQuestion predict => [predict with { Choices = [.. predict.Choices.Reverse()] }],
        _ => throw new NotSupportedException($"Falsify the key of {question.Id}."),
    };

    private static ChoiceQuestion Mark(ChoiceQuestion question, Func<ChoiceOption, bool> isRight) =>
        question with { Options = [.. question.Options.Select(option => option with { IsRight = isRight(option) })] };

    private static IEnumerable<decimal> ListWrongNumbers(NumericQuestion question)
    {
        var step = question.Tolerance.Value > 0 ? 3 * question.Tolerance.Value : 1;
        return question.Mistakes.Select(mistake => mistake.Value.Value)
            .Concat([question.Answer.Value - step, question.Answer.Value + step]);
    }
}
