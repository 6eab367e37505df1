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
}
