using Interview.Playback.Races;
using Interview.Simulation.Scenarios.LostUpdate;

namespace Interview.Playback.Narrators.Races;

internal sealed class LostUpdateNarrator : RaceNarrator
{
    public override IReadOnlyList<Slot> Slots => [Actor, Item, Total, Store];

    protected override int ClientCount => GetInt("clients");

    protected override string Declarations => $$"""
        shared {{Column}} = 0 in totals
        counter Saved hidden
        promise {{Column}} = Saved
        failure "A saved {{Item}} is overwritten: the {{Total}} ends at {{{Column}}}, not {Saved}."
        success "The {{Store}} counts every {{Item}}, and the {{Total}} ends at {{{Column}}}."
        """;

    private Slot Actor => GetLabelSlot("actor", "client");

    private Slot Item => GetLabelSlot("item", "update");

    private Slot Total => GetLabelSlot("total", "counter");

    private Slot Store => GetLabelSlot("store", "database");

    private string Column => ToIdentifier(Total.Text, "total");

    protected override string GetName(int client) => $"{Actor.Label} {RaceSelection.GetLetter(client)}";

    protected override IEnumerable<string> ListSteps(int client)
    {
        var level = LostUpdateProgram.GetLevel(Settings);
        var begin = level is null ? "" : $"begin {level}; ";
        var end = level is null ? "; count Saved" : "\ncommit; count Saved";
        var read = $"{begin}read {Column} -> v";
        var write = $"write {Column} = v + 1 \"Writes {{v}} + 1\"";
        var onLoss = level is null ? "retry" : "stop";
        var (first, last) = Settings.Text("style") switch
        {
            "atomic-increment" => ("", $"{begin}*update {Column} = {Column} + 1 \"Adds 1\""),
            "compare-and-set" => (read, $"*compare-and-set {Column} from v to v + 1 or {onLoss}"),
            "row-lock" => ($"{begin}*read {Column} -> v for update", write),
            _ => (read, write),
        };
        var compute = first.Length == 0 ? "" : "compute next = v + 1";
        return GetInt("steps") == 2 ? [first, last + end] : [first, compute, last + end];
    }
}
