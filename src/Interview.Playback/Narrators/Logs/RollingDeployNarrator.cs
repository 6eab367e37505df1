using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.RollingDeploy;

namespace Interview.Playback.Narrators.Logs;

/// <summary>Narrates each step of a migration, with the row of one customer.</summary>
internal sealed class RollingDeployNarrator : SnapshotsNarrator
{
    protected override string[] Hues => ["555"];

    protected override string Stage => $"Pods / {SampleRow.PhoneColumn} / {SampleRow.MobileColumn}";

    public override ScenarioResult Summarize()
    {
        var lost = GetFact("lost");
        var failed = GetFact("failed");
        var sum = Settings.Highlight("pods") + (GetInt("pods") > 2 ? " + … + 1" : " + 1");
        var cause = Settings.Text("plan") switch
        {
            "copy-first" or "early-copy" =>
                $"After the copy, old pods still write {sum} = {lost} rows to the old column",
            "rename" => $"Old pods write {sum} = {failed} rows to a missing column",
            "expand-contract" => "Each version writes the column that the other reads",
            _ => "Old pods read phone, while new pods only use mobile",
        };
        return new(
            GetOutcome(),
            DescribeResult(lost, failed),
            cause,
            CreateFigure("Lost for good", "lost"),
            CreateFigure("Hidden from some pods", "unseen"),
            new("Deploys", $"{GetFact("deploys")}"))
        {
            Hint = "One customer's row, after each step.",
        };
    }

    protected override IEnumerable<Snapshot> BuildSnapshots()
    {
        var previous = new FinishedStep("", DeployVersion.Old, GetInt("customers"), 0, 0);
        var steps = Events.Where(runEvent => runEvent.Data is FinishedStep).ToList();
        var rows = FollowCustomer([.. steps.Select(last => (FinishedStep)last.Data!)]);
        yield return CreateSnapshot(
            null,
            "",
            $"The phone column has {Prose.FormatCount(previous.Stored, "number")}.",
            $"You want to rename it to mobile, while {GetInt("pods")} pods keep taking sign-ups.",
            "Pods: write phone");
        foreach (var (last, row) in steps.Zip(rows))
        {
            var step = (FinishedStep)last.Data!;
            yield return NarrateStep(last, step, previous, row);
            previous = step;
        }
    }

    /// <summary>The stage actions of each step, for a customer who has the plan's problem, if there is one.</summary>
    /// <remarks>Each problem hits a sign-up at an old pod in the first deploy, or at a new one in the last.</remarks>
    private List<string>[] FollowCustomer(List<FinishedStep> steps)
    {
        var deploys = steps.FindAll(step => DeployVersion.Of(step.Name) is not null);
        var versionsBefore = steps.Select(step => step.Version).Prepend(DeployVersion.Old).ToArray();
        var early = Follow(new SampleRow(deploys[0], isAtOldPod: true, GetFact("lost") > 0));
        if (InvariantHolds || early.Any(ShowsProblem))
        {
            return early;
        }

        return Follow(new SampleRow(deploys[^1], isAtOldPod: false, GetFact("lost") > 0));

        List<string>[] Follow(SampleRow row) => [.. steps.Zip(versionsBefore, row.Apply)];
    }

    private static bool ShowsProblem(List<string> actions) => actions.Exists(action => action.EndsWith('!'));

    private string DescribeResult(double lost, double failed)
    {
        if (lost > 0)
        {
            return $"Dropping the old column destroys {Prose.FormatCount(lost, "phone number")}.";
        }

        if (failed > 0)
        {
            return $"{Prose.FormatNumber(failed)} sign-ups fail until the last old pod is gone.";
        }

        if (!InvariantHolds)
        {
            var unseen = Prose.FormatCount(GetFact("unseen"), "phone number");
            return $"Nothing is lost, but during the deploy, some pods can't see {unseen}.";
        }

        return "The column is renamed, and no customer notices.";
    }

    private Snapshot NarrateStep(RunEvent last, FinishedStep step, FinishedStep previous, List<string> row)
    {
        var (caption, happens) = step.Name switch
        {
            "add" => ("Add the column mobile", "You add the column mobile."),
            "copy" => ("Copy phone to mobile", "You copy the numbers from phone to mobile."),
            "drop" => ("Drop the column phone", "You drop the column phone."),
            "rename" => ("Rename phone to mobile", "You rename the column phone to mobile."),
            "both" => ("Deploy: write both", "You deploy a version that writes both columns."),
            "switched" => ("Deploy: read mobile", "You deploy a version that reads mobile, and still writes both."),
            _ => ("Deploy: use only mobile", "You deploy the version that only uses mobile."),
        };
        var hasSymptom = step.Name == "drop" || ShowsProblem(row);
        return CreateSnapshot(
            last,
            caption,
            happens,
            hasSymptom
                ? Summarize().Sentence
                : "Meanwhile, customers keep signing up, and each pod writes to the columns its version knows.",
            [$"Pods: {DescribePods(step.Version, previous.Version)}", .. row]);
    }

    private static string DescribePods(DeployVersion version, DeployVersion previous)
    {
        if (version != previous)
        {
            return "old and new mix";
        }

        return version.Writes switch
        {
            CustomerTable.Phone => "write phone",
            CustomerTable.Mobile => "write mobile",
            _ => "write both",
        };
    }
}
