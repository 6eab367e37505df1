namespace Interview.Simulation.Scenarios.RollingDeploy;

/// <summary>A version of the code, and which columns it uses.</summary>
/// <param name="Name">The display name, for use in a sentence.</param>
/// <param name="Writes">The columns that the version writes a phone number to.</param>
/// <param name="Reads">The column that the version reads a phone number from.</param>
public sealed record DeployVersion(string Name, int Writes, int Reads)
{
    public static readonly DeployVersion Old = new("the old version", CustomerTable.Phone, CustomerTable.Phone);

    private static readonly DeployVersion Both = new(
        "the version that writes both columns", CustomerTable.Phone | CustomerTable.Mobile, CustomerTable.Phone);

    private static readonly DeployVersion Switched = new(
        "the version that reads mobile", CustomerTable.Phone | CustomerTable.Mobile, CustomerTable.Mobile);

    private static readonly DeployVersion New = new("the new version", CustomerTable.Mobile, CustomerTable.Mobile);

    /// <summary>Returns the version that a step deploys, or null if the step changes the table instead.</summary>
    /// <param name="step">The step, such as <c>new</c> or <c>copy</c>.</param>
    public static DeployVersion? Of(string step) => step switch
    {
        RollingDeployScenario.Both => Both,
        RollingDeployScenario.Switched => Switched,
        RollingDeployScenario.New => New,
        _ => null,
    };
}
