using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.RollingDeploy;
using static Interview.Playback.Narrators.Rollouts.RolloutScene;

namespace Interview.Playback.Narrators.Rollouts;

/// <summary>Draws the pods and the table in each step of a migration, with the rows of two customers.</summary>
internal sealed class RollingDeployNarrator : Narrator
{
    private RunEvent[] StepEnds => field ??= [.. Events.Where(runEvent => runEvent.Data is FinishedStep)];

    /// <summary>The state before the plan, and then each of its steps.</summary>
    private FinishedStep[] Steps => field ??=
    [
        new("", DeployVersion.Old, GetInt("customers"), 0, 0),
        .. StepEnds.Select(last => (FinishedStep)last.Data!),
    ];

    private FinishedStep[] Deploys => [.. Steps.Where(step => DeployVersion.Of(step.Name) is not null)];

    private Row[] NewCustomer => field ??= FollowNewCustomer();

    /// <summary>The step that shows the plan's problem, or else the one that switches the reads.</summary>
    private int DecidingStep => InvariantHolds
        ? Array.FindIndex(Steps, step => step.Version.Reads == CustomerTable.Mobile)
        : Array.FindIndex(NewCustomer, row => row.HasProblem);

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
            Hint = InvariantHolds ? "Pick another plan, and see what customers notice." : "",
            SuggestedSetting = InvariantHolds ? "plan" : null,
            Time = DecidingStep,
        };
    }

    public override StageScene Draw(Situation situation)
    {
        var oldCustomer = Follow(new SampleRow("Ann", signUp: null, GetFact("lost") > 0));
        var frames = Steps.Select((step, index) => new Frame(
            DescribeStep(step).Title,
            ListPods(step.Version, Steps[Math.Max(0, index - 1)].Version),
            GetInt("customers") > 0 ? [oldCustomer[index], NewCustomer[index]] : [NewCustomer[index]]));
        return new RolloutScene([.. frames]) { End = Steps.Length - 1 };
    }

    public override double GetTime(int number) =>
        1 + StepEnds[..^1].TakeWhile(last => last.Number < number).Count();

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            0,
            $"The phone column has {Prose.FormatCount(GetInt("customers"), "number")}.",
            $"You want to rename it to mobile, while {GetInt("pods")} pods keep taking sign-ups.");
        for (var index = 1; index < Steps.Length; index++)
        {
            var hasSymptom = Steps[index].Name == "drop" || NewCustomer[index].HasProblem;
            var why = hasSymptom
                ? DescribeResult(GetFact("lost"), GetFact("failed"))
                : "Meanwhile, customers keep signing up, and each pod writes to the columns its version knows.";
            var moment = NarrateAt(index, DescribeStep(Steps[index]).Happens, why);
            yield return !InvariantHolds && index == DecidingStep ? WithVerdict(moment) : moment;
        }
    }

    private static (string Title, string Happens) DescribeStep(FinishedStep step) => step.Name switch
    {
        "" => ("", ""),
        "add" => ("Add mobile", "You add the column mobile."),
        "copy" => ("Copy", "You copy the numbers from phone to mobile."),
        "drop" => ("Drop phone", "You drop the column phone."),
        "rename" => ("Rename", "You rename the column phone to mobile."),
        "both" => ("Write both", "You deploy a version that writes both columns."),
        "switched" => ("Read mobile", "You deploy a version that reads mobile, and still writes both."),
        _ => ("Only mobile", "You deploy the version that only uses mobile."),
    };

    private static PodGroup CreateGroup(string name, int count, DeployVersion version)
    {
        var writesPhone = (version.Writes & CustomerTable.Phone) != 0;
        var writesMobile = (version.Writes & CustomerTable.Mobile) != 0;
        var read = version.Reads == CustomerTable.Phone ? "phone" : "mobile";
        var text = writesPhone && writesMobile ? $"write both, read {read}" : $"write and read {read}";
        return new PodGroup(name, count, text, [writesPhone, writesMobile]);
    }

    /// <summary>A deploy is drawn halfway through.</summary>
    private PodGroup[] ListPods(DeployVersion version, DeployVersion previous)
    {
        var pods = GetInt("pods");
        if (version == previous)
        {
            return [CreateGroup("Pods", pods, version)];
        }

        return [CreateGroup("Old pods", pods - (pods / 2), previous), CreateGroup("New pods", pods / 2, version)];
    }

    /// <summary>The row in each step of a customer who has the plan's problem, if there is one.</summary>
    /// <remarks>Each problem hits a sign-up at an old pod in the first deploy, or at a new one in the last.</remarks>
    private Row[] FollowNewCustomer()
    {
        var early = Follow(new SampleRow("Ben", (Deploys[0], IsAtOldPod: true), GetFact("lost") > 0));
        if (InvariantHolds || early.Any(row => row.HasProblem))
        {
            return early;
        }

        return Follow(new SampleRow("Ben", (Deploys[^1], IsAtOldPod: false), GetFact("lost") > 0));
    }

    private Row[] Follow(SampleRow row) =>
        [.. Steps.Zip(Steps.Select(step => step.Version).Prepend(DeployVersion.Old), row.Apply)];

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
}
