using Interview.Simulation.Scenarios.DuplicateDelivery;

namespace Interview.Simulation.Tests.Scenarios.DuplicateDelivery;

public sealed class DuplicateDeliveryScenarioTests
{
    private static readonly DuplicateDeliveryScenario Scenario = new();

    [Theory]
    [InlineData("check-effect-mark", "2")]
    [InlineData("mark-then-effect", "2")]
    [InlineData("insert-first", "1")]
    [InlineData("external-effect", "1")]
    public void Concurrent_deliveries_apply_the_effect_twice_unless_the_id_is_inserted_first(
        string consumer, string effects) =>
        Assert.Equal(effects, Ran.Scenario(Scenario, $"consumer={consumer}").Fact("most-effects"));

    [Theory]
    [InlineData("crash=after-step-1", "second")]
    [InlineData("crash=after-step-2", "both")]
    [InlineData("crash=after-step-3", "first")]
    [InlineData("consumer=mark-then-effect&crash=after-step-2", "neither")]
    [InlineData("consumer=insert-first&crash=after-step-2", "second")]
    public void The_crash_decides_which_delivery_applies_the_effect(string query, string delivery) =>
        Assert.Equal(delivery, Ran.Scenario(Scenario, query).Fact("applied-by"));

    [Theory]
    [InlineData("check-effect-mark", "after-step-1", "once")]
    [InlineData("check-effect-mark", "after-step-2", "duplicate")]
    [InlineData("check-effect-mark", "after-step-3", "once")]
    [InlineData("mark-then-effect", "after-step-1", "once")]
    [InlineData("mark-then-effect", "after-step-2", "lost")]
    [InlineData("mark-then-effect", "after-step-3", "once")]
    [InlineData("insert-first", "after-step-1", "once")]
    [InlineData("insert-first", "after-step-2", "once")]
    [InlineData("external-effect", "after-step-1", "once")]
    [InlineData("external-effect", "after-step-2", "duplicate")]
    [InlineData("external-effect&downstream-key=on", "after-step-2", "once")]
    [InlineData("external-effect", "after-step-3", "once")]
    [InlineData("check-effect-mark", "none", "once")]
    public void A_redelivery_after_a_crash_repeats_or_loses_what_was_not_atomic(
        string consumer, string crash, string effect) =>
        Assert.Equal(effect, Ran.Scenario(Scenario, $"consumer={consumer}&crash={crash}").Fact("after-crash"));

    [Theory]
    [InlineData("none", 1)]
    [InlineData("after-step-1", 0)]
    [InlineData("after-step-2", 1)]
    public void A_committed_claim_never_repeats_the_call_but_can_lose_it(string crash, int calls)
    {
        var run = Ran.Scenario(Scenario, $"consumer=claim-then-call&crash={crash}");

        Assert.Equal($"{calls}", run.Fact("most-effects"));
        Assert.Equal(calls == 1, run.Verdict("exactly-once").Holds);
    }

    /// <summary>A consumer that deduplicates applies one effect for each distinct ID.</summary>
    [Theory]
    [InlineData("message", "concurrent", "m1 m1", 1)]
    [InlineData("message", "two-messages", "m1 m2", 2)]
    [InlineData("delivery", "concurrent", "d1 d2", 1)]
    [InlineData("delivery", "two-messages", "d1 d2", 2)]
    [InlineData("content", "concurrent", "$20 $20", 1)]
    [InlineData("content", "two-messages", "$20 $20", 2)]
    public void Only_a_messages_own_id_tells_a_redelivery_from_an_equal_message(
        string id, string deliveries, string ids, int messages)
    {
        var distinctIds = ids.Split(' ').Distinct(StringComparer.Ordinal).Count();
        foreach (var consumer in (string[])["insert-first", "claim-then-call", "external-effect&downstream-key=on"])
        {
            var run = Ran.Scenario(Scenario, $"consumer={consumer}&id={id}&deliveries={deliveries}");

            Assert.Equal($"{distinctIds}", run.Fact("most-effects"));
            Assert.Equal(distinctIds == messages, run.Verdict("exactly-once").Holds);
            Ran.Check(run);
        }
    }
}
