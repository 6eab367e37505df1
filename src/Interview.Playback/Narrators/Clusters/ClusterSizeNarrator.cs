using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.ClusterSize;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class ClusterSizeNarrator : ClusterSceneNarrator
{
    protected override string[] Hues => ["stored"];

    protected override string Stage
    {
        get
        {
            var stage = $"Client / {JoinRow(CreateNames("N", GetInt("n")))}";
            return Voters < GetInt("n") ? $"{stage} (no vote)" : stage;
        }
    }

    private ClusterSizeModel Model => ClusterSizeModel.Of(Settings);

    private int Voters => Model.Voters;

    public override ScenarioResult Summarize() => new(
        InvariantHolds ? DesignOutcome.Holds : DesignOutcome.Unavailable,
        GetOutcome() switch
        {
            DesignOutcome.Breaks when Model.VotersUp == 0 => "No voter gets the write, so it can't commit later.",
            DesignOutcome.Breaks => "The write isn't confirmed, and may still commit when a majority is back.",
            DesignOutcome.Holds => "The write commits, because a majority of the voters is up.",
            _ => $"The write commits, but {Voters} voters survive no more crashes than {Voters - 1}.",
        },
        $"[n|{Prose.FormatCount(Voters, "voter")}] − [down|{Voters - Model.VotersUp} down] = {Model.VotersUp} "
            + $"{(InvariantHolds ? "≥" : "<")} majority of {GetFact("majority")}",
        new KeyFigure("Crashes it survives", $"{GetFact("tolerance")}"),
        new KeyFigure("Availability", FormatAvailability("availability")),
        new KeyFigure("With one fewer voter", Voters == 1 ? "0%" : FormatAvailability("availability-below")))
    {
        Hint = $"Each node is up {Settings.Text("p")}% of the time. Three nines is 99.9%.",
    };

    protected override Narrator ChooseFor(Settings settings) =>
        SiteOutage.Of(settings) is { } outage ? new SiteOutageNarrator(outage) : this;

    protected override StepScene DrawSteps(Situation situation)
    {
        var columns = ClusterSizeComparison.Of(Settings).Sizes.Select(size => new ColumnChart.Column(
            $"{size.Voters}", size.Nines, Prose.FormatNumber(Math.Round(size.Nines, 1)), size.IsChosen));
        return CreateScene(situation) with
        {
            ColumnChart = new("Nines of availability, by number of voters", [.. columns]),
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var majority = GetFact("majority");
        var crashes = GetEvents(TraceEventKind.Crash);
        var down = GetLanes(crashes.Reverse());
        var answers = GetEvents(TraceEventKind.Receive, "client");
        var voters = GetLanes(answers.Select(runEvent => runEvent.Cause!));
        var stored = GetLanes(Events.Where(runEvent => runEvent["stored"] == "yes"));
        var downSubject = down.Length == 0 ? "no node is" : Prose.FormatList(down, "is", "are");
        yield return CreateStep(
            crashes.LastOrDefault(),
            $"You have {Prose.FormatCount(Voters, "voter")}, and {downSubject} down.",
            $"A write needs a majority, which is {majority}.",
            $"{JoinNames(down)} down", $"Client: 0 of {majority}");
        yield return CreateStep(
            answers.LastOrDefault(),
            DescribeWrite(answers.Length),
            GetFact("tolerance") == 0
                ? "This cluster can't survive a single crash."
                : $"This cluster can survive {Prose.FormatCount(GetFact("tolerance"), "crash", "crashes")}.",
            $"Client -> {JoinNames(stored)}: write",
            $"Client -x {JoinNames(down)}: write",
            $"{JoinNames(stored)}: stored",
            $"outline {(InvariantHolds ? "a majority" : "no majority")}: {JoinNames(voters.Take((int)majority))}",
            $"Client: {Prose.FormatCount(answers.Length, "vote")}, needs {majority}{MarkWrong(!InvariantHolds)}");
    }

    private string DescribeWrite(int answers)
    {
        if (InvariantHolds)
        {
            return "A majority stores the write, so it's committed.";
        }

        // A node that has stored the write keeps it, and can still get it committed later.
        return answers == 0
            ? "The write gets no answer, so it isn't confirmed."
            : $"The write gets only {Prose.FormatCount(answers, "answer")}. It isn't confirmed, but may commit later.";
    }

    private string FormatAvailability(string fact) => Prose.Capitalize(Prose.FormatChance(GetFact(fact)));
}
