using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.RollingDeploy;

/// <summary>A scenario in which a column is renamed while old and new code share the table.</summary>
internal sealed class RollingDeployScenario : IScenario
{
    internal const string Plan = "plan";
    internal const string Pods = "pods";
    internal const string Customers = "customers";

    internal const string CopyFirst = "copy-first";
    internal const string DeployFirst = "deploy-first";
    internal const string Rename = "rename";
    internal const string EarlyCopy = "early-copy";
    internal const string TwoDeploys = "two-deploys";
    internal const string ExpandContract = "expand-contract";

    internal const string Add = "add";
    internal const string Copy = "copy";
    internal const string Drop = "drop";
    internal const string Both = "both";
    internal const string Switched = "switched";
    internal const string New = "new";

    internal const string Lost = "lost";
    internal const string Unseen = "unseen";
    internal const string Failed = "failed";
    internal const string Stored = "stored";
    internal const string Deploys = "deploys";
    internal const string SafeOrders = "safe-orders";

    internal const string NothingLost = "nothing-lost";
    internal const string NothingUnseen = "nothing-unseen";
    internal const string NoFailedSignUp = "no-failed-sign-up";

    /// <inheritdoc/>
    public string Id => "rolling-deploy";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Can you rename a column with zero downtime?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Plan, "Plan",
            "The steps, and their order: copy the numbers before the deploy or after it, rename the column, or deploy "
            + "a version that writes both columns in between.",
            [CopyFirst, DeployFirst, Rename, EarlyCopy, TwoDeploys, ExpandContract]),
        new WholeNumber(Pods, "Pods", "How many pods run the code.", "pods", 2, 20, 4),
        new WholeNumber(
            Customers, "Customers", "How many customers have a phone number at the start.", "customers", 0, 10_000,
            100),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(NothingLost, "No phone number is lost."),
        new(NothingUnseen, "No customer's phone number ever appears to be missing."),
        new(NoFailedSignUp, "Every sign-up works."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Expand and contract",
            "Whichever two versions run side by side, each writes the column that the other one reads. It takes three "
            + "deploys, and you write both columns for days.",
            "plan=expand-contract"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Lost, "Numbers lost", "How many phone numbers end up in neither column.", "numbers"),
        new(
            Unseen, "Customers without their number",
            "How many customers seemed to have no number while it was in the other column.", "customers"),
        new(Failed, "Failed sign-ups", "How many sign-ups fail because a column doesn't exist.", "sign-ups"),
        new(Stored, "Final customer count", "How many customers are in the table in the end.", "customers"),
        new(Deploys, "Deploys", "How many versions are deployed.", "deploys"),
        new(
            SafeOrders,
            "Safe orderings",
            "How many of the 24 orderings of add, copy, deploy, and drop preserve every invariant.",
            "orders"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many numbers are lost?", Lost, []),
        new("Add, copy, deploy, drop: how many of the 24 possible orderings preserve every invariant?", SafeOrders, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new RollingDeployModel(settings);
        var run = new RunBuilder(this, settings, seed);
        model.AddFacts(run);
        return run.Build(new RollingDeployTrace(model).Run());
    }
}
