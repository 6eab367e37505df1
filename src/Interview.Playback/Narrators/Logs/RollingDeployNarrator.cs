using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.RollingDeploy;

namespace Interview.Playback.Narrators.Logs;

/// <summary>Narrates each step of a migration, with the rows of three customers.</summary>
internal sealed class RollingDeployNarrator : SnapshotsNarrator
{
    protected override string[] Hues => ["phone", "mobile"];

    protected override string Stage => "Pods / Ana / Ben / Cho";

    public override ScenarioResult Summarize()
    {
        var lost = GetFact("lost");
        var failed = GetFact("failed");
        var sum = Settings.Highlight("pods") + (GetInt("pods") > 2 ? " + … + 1" : " + 1");
        var cause = Settings.Text("plan") switch
        {
            "copy-first" or "early-copy" => $"Old pods write {sum} = {lost} rows after the copy",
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
            Hint = "Three rows of the table. A dashed column is empty.",
        };
    }

    protected override IEnumerable<Snapshot> BuildSnapshots()
    {
        var previous = new FinishedStep("", DeployVersion.Old, GetInt("customers"), 0, 0);
        var steps = Events.Where(runEvent => runEvent.Data is FinishedStep).ToList();
        var rows = new SampleRows([.. steps.Select(last => (FinishedStep)last.Data!)], GetFact("lost") > 0);
        yield return CreateSnapshot(
            null,
            "",
            $"The phone column has {Prose.FormatCount(previous.Stored, "number")}.",
            $"You want to rename it to mobile, while {GetInt("pods")} pods keep taking sign-ups.",
            "Pods: write phone", "Ana: [phone]");
        foreach (var last in steps)
        {
            var step = (FinishedStep)last.Data!;
            yield return NarrateStep(last, step, previous, rows.Apply(step, previous.Version));
            previous = step;
        }
    }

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

    private Snapshot NarrateStep(RunEvent last, FinishedStep step, FinishedStep previous, List<string> rows)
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
        var hasSymptom = step.Name == "drop" || rows.Exists(row => row.EndsWith('!'));
        return CreateSnapshot(
            last,
            caption,
            happens,
            hasSymptom
                ? Summarize().Sentence
                : "Meanwhile, customers keep signing up, and each pod writes to the columns its version knows.",
            [$"Pods: {DescribePods(step.Version, previous.Version)}", .. rows]);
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
