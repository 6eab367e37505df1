using Interview.Simulation.Designs;

namespace Interview.Questions.Mocks;

/// <summary>Proves that a mock's run tells its worked design from the wrong ones.</summary>
internal sealed class DesignChecks(MockWorkload run, IReadOnlyList<Capacity> capacities)
{
    private const string CorrectRunAdvice = "Correct the flows or boxes.";

    public static IEnumerable<Fault> Verify(ReadMock read, IReadOnlyList<Capacity> capacities)
    {
        var run = read.Mock?.Workload;
        if (run is null)
        {
            return [];
        }

        if (capacities.Count == 0)
        {
            return [new(read.File.Path, run.Line, "A run needs capacities.", $"Add {CapacitiesReader.FileName}.")];
        }

        var checks = new DesignChecks(run, capacities);
        return checks.CheckWorkedDesign()
            .Concat(checks.CheckWrongDesigns())
            .Concat(checks.CheckChallenge())
            .Select(found => new Fault(read.File.Path, run.Line, found.Problem, found.Advice));
    }

    private static bool Fails(DesignModel model, DesignRule rule) => model.AllFindings
        .Any(finding => finding.Rule == rule && finding.Check is DesignCheck.Paths or DesignCheck.Peak);

    private IEnumerable<(string Problem, string Advice)> CheckWorkedDesign()
    {
        foreach (var finding in Model(run.GetWorkedDesign()).Findings)
        {
            var problem = $"The worked design doesn't pass the rule {finding.Rule} in the check {finding.Check}";
            var location = finding.Flow?.Name ?? finding.Box?.Name;
            if (location is not null)
            {
                problem += $", at {location}";
            }

            yield return ($"{problem}.", CorrectRunAdvice);
        }
    }

    private IEnumerable<(string Problem, string Advice)> CheckWrongDesigns()
    {
        if (Model(run.SingleServer).FirstFault is null)
        {
            yield return ("One server and one database pass this run.", CorrectRunAdvice);
        }

        // A tempting design with a drawing is proved by running that drawing, as a round does.
        var tempting = run.Tempting;
        if (tempting is null || tempting.Drawing.Count > 0)
        {
            yield break;
        }

        var design = run.GetTemptingDesign(tempting);
        if (!Fails(Model(design), tempting.Rule))
        {
            yield return ($"The tempting design doesn't fail the rule {tempting.Rule} at the peak.", CorrectRunAdvice);
            yield break;
        }

        var otherFlows = run.Workload.GetFlows(design.Choice).Where(flow => flow.Id != tempting.Flow);
        var lighter = run.Workload with { Flows = [.. otherFlows], Options = [] };
        if (Fails(new DesignModel(lighter, capacities, design), tempting.Rule))
        {
            yield return (
                $"The tempting design fails even without the flow \"{tempting.Flow}\".",
                "Size its boxes so that only this flow is too much for them.");
        }
    }

    private IEnumerable<(string Problem, string Advice)> CheckChallenge()
    {
        if (!run.HasChallenge)
        {
            yield break;
        }

        if (!Model(run.GetWorkedDesign()).CarriesWorstCase)
        {
            yield return ("The worked design doesn't solve the challenge.", "Size it for the worst case.");
        }

        if (ListStarterSizings().Any(design => Model(design).CarriesWorstCase))
        {
            yield return (
                "More machines alone solve the challenge.", "Remove the key challenge, or lower the budget.");
        }
    }

    /// <summary>
    /// Lists the largest versions of the starter that the budget allows, under every answer to the question.
    /// More shards or copies never hurt, so if none of these solves the challenge, no smaller one does.
    /// </summary>
    private IEnumerable<Design> ListStarterSizings()
    {
        foreach (var choice in run.Workload.Options.Select(option => (string?)option.Id).DefaultIfEmpty())
        {
            // An autoscaled server takes the smallest share of the budget.
            var starter = run.GetSingleServer(choice) with { ServersForward = true };
            var smallest = Model(Resize(starter, shards: 1, copies: 1));
            var machinesBesidesDatabase = (int)(smallest.Machines - 1);
            var machines = run.Workload.Budget - machinesBesidesDatabase;
            var copies = 1;
            while (copies <= machines)
            {
                // For each number of shards, only the most copies that fit need to be tried.
                var shards = machines / copies;
                copies = machines / shards;
                yield return Resize(starter, shards, copies);
                copies++;
            }
        }

        static Design Resize(Design starter, int shards, int copies) => starter with
        {
            Boxes =
            [
                .. starter.Boxes.Select(box => box.Kind == BoxKind.Database
                    ? box with { Shards = shards, Copies = copies }
                    : box with { Copies = null }),
            ],
        };
    }

    private DesignModel Model(Design design) => new(run.Workload, capacities, design);
}
