using Interview.Simulation.Scenarios.RollingDeploy;

namespace Interview.Playback.Narrators.Logs;

/// <summary>Follows three customers through a migration, each in a table of their own.</summary>
/// <remarks>
/// Ana is there from the start. Ben signs up at an old pod during the first deploy, and Cho at a new pod during the
/// last one. Between them, they have every problem that a plan can cause.
/// </remarks>
/// <param name="losesNumbers">Whether the plan loses data. If so, that's the only problem that's marked.</param>
internal sealed class SampleRows(List<FinishedStep> steps, bool losesNumbers)
{
    private readonly CustomerTable _ana = new(customers: 1);
    private readonly CustomerTable _ben = new(customers: 0);
    private readonly CustomerTable _cho = new(customers: 0);

    /// <summary>Takes a step, and returns the stage actions that show the rows after it.</summary>
    public List<string> Apply(FinishedStep step, DeployVersion previous)
    {
        var deploys = steps.FindAll(other => DeployVersion.Of(other.Name) is not null);
        return
        [
            .. ApplyTo("Ana", _ana, signUpAt: null),
            .. ApplyTo("Ben", _ben, step == deploys[0] ? previous : null),
            .. ApplyTo("Cho", _cho, step == deploys[^1] ? step.Version : null),
        ];

        IEnumerable<string> ApplyTo(string name, CustomerTable table, DeployVersion? signUpAt)
        {
            var unseenBefore = table.Unseen;
            table.Change(step.Name);
            var note = "";
            if (signUpAt is { } version)
            {
                table.SignUp(version);
                var pod = version == previous ? "old" : "new";
                note = table.Failed > 0 ? "sign-up fails!" : $"via {pod} pod";
                yield return $"Pods {(table.Failed > 0 ? "-x" : "->")} {name}: sign-up";
            }

            table.Show(previous);
            table.Show(step.Version);
            if (table.Lost > 0)
            {
                note = "number lost!";
            }
            else if (table.Unseen > unseenBefore && !losesNumbers)
            {
                note = "some pods can't see it!";
            }

            if (table.Stored > 0 || note.Length > 0)
            {
                yield return $"{name}: [{string.Join(", ", ListCells(table))}] {note}";
            }
        }
    }

    private static IEnumerable<string> ListCells(CustomerTable table)
    {
        foreach (var (column, name) in new[] { (CustomerTable.Phone, "phone"), (CustomerTable.Mobile, "mobile") })
        {
            if (table.Stored > 0 && table.NumbersIn(column) is { } count)
            {
                yield return count > 0 ? name : $"_{name}";
            }
        }
    }
}
