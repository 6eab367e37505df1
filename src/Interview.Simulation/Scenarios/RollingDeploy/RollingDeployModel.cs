using System.Collections.Immutable;
using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.RollingDeploy;

/// <summary>The effect of a <c>rolling-deploy</c> migration plan on customer data.</summary>
internal sealed class RollingDeployModel
{
    private readonly string _plan;

    public RollingDeployModel(Settings settings)
    {
        _plan = settings.Text(RollingDeployScenario.Plan);
        Pods = settings.Whole(RollingDeployScenario.Pods);
        Customers = settings.Whole(RollingDeployScenario.Customers);
        Steps = GetSteps(_plan);
        Table = Rollout.Run(Steps, Pods, Customers);
    }

    public int Pods { get; }

    public int Customers { get; }

    public ImmutableArray<string> Steps { get; }

    /// <summary>The table after the last step.</summary>
    public CustomerTable Table { get; }

    public string Loss => Table.Lost == 0
        ? "All numbers are still there."
        : $"{Text(Table.Lost)} of {Text(Table.Stored)} numbers are gone.";

    public string Gap
    {
        get
        {
            if (Table.Unseen == 0)
            {
                return "Every pod finds the numbers that it looks for.";
            }

            var customers = ProseNumber.Count(Table.Unseen, "customer");
            var verb = Table.Unseen == 1 ? "seems" : "seem";
            return $"{customers} {verb} to have no number, because it's in the other column.";
        }
    }

    public string Failure => Table.Failed == 0
        ? "Every pod finds the columns that it writes."
        : $"{Text(Table.Failed)} sign-ups fail, because their pod writes a column that doesn't exist.";

    public void AddFacts(RunBuilder run)
    {
        run.Fact(RollingDeployScenario.Lost, new WholeValue(Table.Lost), ExplainOldPodSignUps(Table.Lost));
        run.Fact(RollingDeployScenario.Unseen, new WholeValue(Table.Unseen), UnseenSteps());
        run.Fact(RollingDeployScenario.Failed, new WholeValue(Table.Failed), ExplainOldPodSignUps(Table.Failed));
        run.Fact(RollingDeployScenario.Stored, new WholeValue(Table.Stored));
        run.Fact(
            RollingDeployScenario.Deploys,
            new WholeValue(Steps.Count(step => DeployVersion.Of(step) is not null)));
        run.Fact(RollingDeployScenario.SafeOrders, new WholeValue(SafeOrders()));
        run.Verdict(RollingDeployScenario.NothingLost, Table.Lost == 0, Loss);
        run.Verdict(RollingDeployScenario.NothingUnseen, Table.Unseen == 0, Gap);
        run.Verdict(RollingDeployScenario.NoFailedSignUp, Table.Failed == 0, Failure);
    }

    private static string Text(int count) => Figure.Grouped(count, 0);

    private static ImmutableArray<string> GetSteps(string plan) => plan switch
    {
        RollingDeployScenario.CopyFirst => ["add", "copy", "new", "drop"],
        RollingDeployScenario.DeployFirst => ["add", "new", "copy", "drop"],
        RollingDeployScenario.Rename => ["rename", "new"],
        RollingDeployScenario.EarlyCopy => ["add", "copy", "both", "switched", "new", "drop"],
        RollingDeployScenario.TwoDeploys => ["add", "both", "copy", "new", "drop"],
        _ => ["add", "both", "copy", "switched", "new", "drop"],
    };

    /// <summary>Returns all permutations of the steps.</summary>
    private static IEnumerable<ImmutableArray<string>> Permutations(ImmutableArray<string> steps)
    {
        if (steps.IsEmpty)
        {
            return [steps];
        }

        return steps.SelectMany((first, i) =>
        {
            var permutationsOfRest = Permutations(steps.RemoveAt(i));
            return permutationsOfRest.Select(rest => rest.Insert(0, first));
        });
    }

    private int SafeOrders() => Permutations(GetSteps(RollingDeployScenario.CopyFirst))
        .Select(order => Rollout.Run(order, Pods, Customers))
        .Count(table => table is { Lost: 0, Unseen: 0, Failed: 0 });

    private ImmutableArray<FormulaStep> ExplainOldPodSignUps(int count)
    {
        const string Why = "Each old pod takes one sign-up after each step until it's replaced.";
        if (count == 0)
        {
            return [];
        }

        return [new FormulaStep(Why, $"{Pods} x ({Pods} + 1) / 2 = {count}")];
    }

    private ImmutableArray<FormulaStep> UnseenSteps()
    {
        var formula = _plan switch
        {
            RollingDeployScenario.CopyFirst => $"{Pods}^2",
            RollingDeployScenario.DeployFirst => $"{Customers} + {Pods}^2",
            RollingDeployScenario.EarlyCopy => $"{Pods} x ({Pods} + 1) / 2",
            RollingDeployScenario.TwoDeploys => $"{Pods} x ({Pods} - 1) / 2",
            _ => null,
        };
        if (formula is null)
        {
            return [];
        }

        return [new FormulaStep("Customers whose number was only in the other column.", $"{formula} = {Table.Unseen}")];
    }
}
