using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

/// <summary>
/// Narrates a rolling deploy. Each cell is a group of customers, and the two rows show which database column holds
/// their phone numbers.
/// </summary>
internal sealed class RollingDeployNarrator : LogsNarrator
{
    private const int MaxPods = 6;

    private List<CustomerGroup> _groups = [];
    private (string Old, string New, int Replaced) _pods;
    private int _step;

    protected override string[] Hues => ["old", "new", "both"];

    protected override string Stage => "Pods / phone (column) | mobile (column)";

    public override ScenarioResult Summarize()
    {
        var lost = GetFact("lost");
        var failed = GetFact("failed");
        var unseen = Prose.FormatCount(GetFact("unseen"), "phone number");
        var sentence = (lost, failed) switch
        {
            ( > 0, _) => $"Dropping the old column destroys {Prose.FormatCount(lost, "phone number")}.",
            (_, > 0) => $"{Prose.FormatNumber(failed)} sign-ups fail until the last old pod is gone.",
            _ when !IsKept => $"Nothing is lost, but during the deploy, some pods can't see {unseen}.",
            _ => "The column is renamed, and no customer notices.",
        };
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
            sentence,
            cause,
            CreateFigure("Lost for good", "lost"),
            CreateFigure("Hidden from some pods", "unseen"),
            new("Deploys", $"{GetFact("deploys")}"))
        {
            Hint = "Column cells count customers. Dashed ones are missing.",
            Time = lost + failed > 0 ? null : Narrate("").Deciding,
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        _groups = [new CustomerGroup(-1, GetInt("customers"), InPhone: true, InMobile: false)];
        _pods = ("old", "old", 0);
        yield return NarrateState(
            null,
            (GetInt("customers") == 0 ? "No customer has"
                : Prose.FormatCount(GetInt("customers"), "customer has", "customers have"))
                + " a number in the phone column.",
            $"You want to rename it to mobile, while {GetInt("pods")} pods keep taking sign-ups.");
        var change = "";
        foreach (var runEvent in Events)
        {
            Apply(runEvent);
            change = runEvent.Lane == "you" ? runEvent.Text : runEvent["replaced"] is null ? change : DeployText;
            var isViolation = runEvent.Kind == TraceEventKind.Violation;
            if (isViolation || runEvent == Events[^1])
            {
                yield return isViolation
                    ? NarrateState(runEvent, change, runEvent.Text, isWrong: true)
                    : NarrateState(
                        runEvent,
                        change,
                        IsKept
                            ? "At each step, every running version finds the columns and the numbers that it needs."
                            : "The plan is done, but customers noticed.",
                        _groups.Exists(group => !group.InMobile));
            }
            else if (runEvent.Event.Name is not null && runEvent.Lane == "table"
                && Events[runEvent.Number + 1].Kind != TraceEventKind.Violation)
            {
                _step++;
                yield return NarrateState(
                    runEvent,
                    change,
                    "Meanwhile, customers keep signing up, and each pod writes to the columns its version knows.");
            }
        }
    }

    private string DeployText => _pods.New switch
    {
        "both" => "You deploy a version that writes both columns.",
        "new" => "You deploy the version that only uses mobile.",
        _ => "You deploy a version that reads mobile, and still writes both.",
    };

    private void Apply(RunEvent runEvent)
    {
        if (runEvent["replaced"] is not null)
        {
            var version = runEvent.Mentions("new version") ? "new" : runEvent.Mentions("both") ? "both" : "reads new";
            _pods = (version == _pods.New ? _pods.Old : _pods.New, version, (int)runEvent.GetNumber("replaced"));
        }

        if (runEvent is { Lane: "table", Kind: TraceEventKind.Receive, Cause: { } cause })
        {
            Store(runEvent, cause);
        }
    }

    private void Store(RunEvent runEvent, RunEvent cause)
    {
        if (cause.Lane == "pods")
        {
            var isStored = !runEvent.Mentions("fails");
            var added = new CustomerGroup(
                _step,
                cause.Numbers[^1],
                isStored && !cause.Mentions("new version"),
                isStored && !cause.Mentions("old version"));
            var known = _groups.FindIndex(group => group with { Count = added.Count } == added);
            if (known < 0)
            {
                _groups.Add(added);
            }
            else
            {
                _groups[known] = added with { Count = added.Count + _groups[known].Count };
            }
        }
        else
        {
            var copies = cause.Mentions("copy") || cause.Mentions("rename");
            var drops = cause.Mentions("drop") || cause.Mentions("rename");
            _groups = _groups.ConvertAll(group => group with
            {
                InMobile = group.InMobile || (copies && group.InPhone),
                InPhone = group.InPhone && !drops,
            });
        }
    }

    private Moment NarrateState(RunEvent? last, string happens, string why, bool isWrong = false)
    {
        var shown = Math.Min(GetInt("pods"), MaxPods);
        var pods = Enumerable.Range(0, shown)
            .Select(pod => pod * GetInt("pods") < _pods.Replaced * shown ? _pods.New : _pods.Old);
        return CreateStep(
            last, happens, why, FormatCells("Pods", pods),
            _groups[0].InPhone
                ? FormatColumn("phone", group => group.InPhone, isWrong)
                : FormatCells("phone", [], "no longer exists"),
            FormatColumn("mobile", group => group.InMobile, isWrong));
    }

    private string FormatColumn(string name, Func<CustomerGroup, bool> contains, bool isWrong) => FormatCells(
        name,
        _groups.Select(group => group.FormatCell(contains(group)) + MarkWrong(isWrong && !contains(group))),
        $"= {Prose.FormatNumber(_groups.Where(contains).Sum(group => group.Count))}"
            + MarkWrong(isWrong && !_groups.All(contains)));

    private sealed record CustomerGroup(int Step, double Count, bool InPhone, bool InMobile)
    {
        public string FormatCell(bool isThere) =>
            $"{(isThere ? "" : "_")}{(Step < 0 ? "" : "+")}{Prose.FormatNumber(Count)}";
    }
}
