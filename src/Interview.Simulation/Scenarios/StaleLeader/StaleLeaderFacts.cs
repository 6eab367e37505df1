using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using static Interview.Simulation.InvariantText;

namespace Interview.Simulation.Scenarios.StaleLeader;

/// <summary>The facts of the scenario <c>stale-leader</c>.</summary>
internal static class StaleLeaderFacts
{
    public static readonly FactDefinition Answer = new(
        "answer", "Answer", "What the client gets from the old leader.", string.Empty);

    public static readonly FactDefinition IsStale = new(
        "stale", "Stale", "Whether a newer value had been acknowledged before the read began.", string.Empty);

    public static readonly FactDefinition Behind = new(
        "behind", "Writes missed", "How many acknowledged writes the answer lacks.", "writes");

    public static readonly FactDefinition CommittedAt = new(
        "committed-at", "Write acknowledged", "When the new leader acknowledges the write.", "milliseconds");

    public static readonly FactDefinition LeaseEnds = new(
        "lease-ends",
        "Lease expiry",
        "The real time at which the old leader's clock says that its lease has expired.",
        "milliseconds");

    public static readonly ImmutableArray<FactDefinition> Definitions =
        [Answer, IsStale, Behind, CommittedAt, LeaseEnds];

    private const string NoLease = "no lease";
    private const string Never = "never";

    public static void AddFacts(StaleLeaderModel model, RunBuilder run)
    {
        var step = new FormulaStep(model.Why, FormatReadFormula(model));
        run
            .Fact(Answer.Name, new WordValue(model.Answer), step)
            .Fact(IsStale.Name, new YesNoValue(model.IsStale), step)
            .Fact(Behind.Name, new WholeValue(model.IsStale ? 1 : 0), step)
            .Fact(
                CommittedAt.Name,
                new WholeValue(model.CommittedAt),
                new FormulaStep(
                    "The write needs a leader that can reach a majority.",
                    $"max({model.WriteAt}, {model.ElectedAt}) = {model.CommittedAt} ms"))
            .Fact(LeaseEnds.Name, GetEnd(model), WhyLeaseEnds(model));
    }

    private static string FormatReadFormula(StaleLeaderModel model)
    {
        if (model.UsesLease)
        {
            return Text(
                $"{model.ReadAt} ms * {model.Rate} = {model.LocalTime:0.###} ms against {model.Lease} ms of lease");
        }

        return $"read at {ProseNumber.Of(model.ReadAt)} ms, new value from {ProseNumber.Of(model.CommittedAt)} ms on";
    }

    private static FormulaStep WhyLeaseEnds(StaleLeaderModel model) => (model.UsesLease, model.LeaseEndsAt) switch
    {
        (false, _) => new FormulaStep("Reads need no lease in this mode.", NoLease),
        (_, null) => new FormulaStep("A stopped clock never reaches the end of the lease.", Never),
        (_, { } end) => new FormulaStep(
            "The lease in real time: its duration divided by the clock rate.",
            Text($"{model.Lease} ms / {model.Rate} = {end:0.###} ms")),
    };

    private static FactValue GetEnd(StaleLeaderModel model) => (model.UsesLease, model.LeaseEndsAt) switch
    {
        (false, _) => new WordValue(NoLease),
        (_, null) => new WordValue(Never),
        (_, { } end) => new DecimalValue((double)end, Digits: 1),
    };
}
