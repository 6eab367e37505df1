using Interview.Questions.Reading;
using Interview.Simulation.Designs;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Mocks;

/// <summary>Reads the key <c>run</c> of a mock interview.</summary>
internal sealed class WorkloadReader(MockDiagram diagram, FaultList faults)
{
    private const int MaxCount = 1_000_000;
    private const double MinQuota = 0.001;

    private static readonly string[] FlowKeys =
    [
        "id", "name", "ask", "rate", "peak", "items", "bytes", "hot", "connections", "hits", "durable", "may-pause",
        "bulk", "reads", "after", "asks", "note", "words", "home-words", "path", "size", "backlog", "deadline",
        "updates",
    ];

    private static readonly string[] RunKeys =
    [
        "budget", "survives-zone", "assumed", "flows", "choice", "boxes", "servers-forward", "ask-fifo", "tempting",
        "challenge", "skip-in-rounds",
    ];

    private static readonly Dictionary<string, DesignRule> RulesByReason = new(StringComparer.Ordinal)
    {
        ["rate"] = DesignRule.Rate,
        ["hot-key"] = DesignRule.HotKey,
        ["space"] = DesignRule.Space,
        ["connections"] = DesignRule.Connections,
        ["bandwidth"] = DesignRule.Bandwidth,
        ["backlog"] = DesignRule.Blocked,
    };

    private readonly Dictionary<Flow, FlowHints> _hints = [with(ReferenceEqualityComparer.Instance)];
    private readonly string[] _partNames = [.. diagram.Parts.Select(part => part.Name)];
    private YamlMap[] _flows = [];

    public MockWorkload Read(YamlMap map)
    {
        var fields = new Fields(map, faults, RunKeys);
        _flows = [.. fields.Maps("flows")];
        var hasDuplicateIds = _flows.DistinctBy(GetId, StringComparer.Ordinal).Count() < _flows.Length;
        if (_flows.Length == 0 || hasDuplicateIds)
        {
            faults.Add(fields.LineOf("flows"), "A run needs flows with different IDs.", "List each flow once.");
        }

        var choice = fields.Map("choice") is { } choiceMap ? new Fields(choiceMap, faults, ["ask", "options"]) : null;
        var options = (choice?.Maps("options") ?? []).Select(ReadOption).ToArray();
        var workload = new Workload(
            fields.Integer("budget", 1, MaxCount), fields.IsTrue("survives-zone"), [.. _flows.Select(ReadFlow)]);
        var boxes = fields.Maps("boxes").Select(ReadBox).ToList();
        var worked = new Design(
            [.. diagram.Parts.Select(part => boxes.Find(box => box.Id == part.Name) ?? CreateUnlistedBox(part))],
            [.. diagram.Arrows.Select(arrow => (_partNames[arrow.From], _partNames[arrow.To]))],
            new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal))
        {
            Choice = options.FirstOrDefault()?.Id,
            ServersForward = fields.IsTrue("servers-forward"),
        };
        return new(workload with { Options = options }, _hints, worked)
        {
            Assumed = fields.OptionalText("assumed"),
            ChoicePrompt = choice?.Text("ask"),
            FifoPrompt = fields.OptionalText("ask-fifo"),
            Tempting = fields.Map("tempting") is { } tempting ? ReadTempting(tempting, options) : null,
            HasChallenge = fields.IsTrue("challenge"),
            IsOfferedInRounds = !fields.IsTrue("skip-in-rounds"),
            Line = map.Line,
        };
    }

    private static DesignBox CreateUnlistedBox(DiagramPart part) =>
        new(part.Name, part.Name, part.Shape == PartShape.Client ? BoxKind.Client : BoxKind.Other);

    private string GetId(YamlMap flow) => new Fields(flow, faults, FlowKeys).Text("id");

    /// <summary>An option lists only the keys of each flow that it changes.</summary>
    private WorkloadOption ReadOption(YamlMap map)
    {
        var fields = new Fields(map, faults, ["id", "name", "flows"]);
        var changes = fields.Maps("flows").ToLookup(
            change => RequireKnown(GetId(change), _flows.Select(GetId), change.Line), StringComparer.Ordinal);
        var flows = _flows.Select(flow => ApplyChanges(flow, changes[GetId(flow)])).Select(ReadFlow);
        return new(fields.Text("id"), fields.Text("name"), [.. flows]);
    }

    private static YamlMap ApplyChanges(YamlMap flow, IEnumerable<YamlMap> changes)
    {
        // The first entry for a key wins, so the changes come before the flow's own entries.
        var entries = changes.Append(flow)
            .SelectMany(source => source.Entries)
            .DistinctBy(entry => entry.Key, StringComparer.Ordinal);
        return flow with { Entries = [.. entries] };
    }

    private TemptingDesign ReadTempting(YamlMap map, WorkloadOption[] options)
    {
        var fields = new Fields(map, faults, ["fails", "flow", "choice", "drawing", "boxes", "flows"]);
        var reason = RequireKnown(fields.Text("fails"), RulesByReason.Keys, fields.LineOf("fails"));
        return new TemptingDesign(
            RulesByReason.GetValueOrDefault(reason),
            RequireKnown(fields.Text("flow"), _flows.Select(GetId), fields.LineOf("flow")),
            ReadReference(fields, "choice", options.Select(option => option.Id)),
            [.. fields.Texts("drawing").Select(chain => chain.Value)],
            [.. fields.Maps("boxes").Select(ReadBox)],
            [.. fields.Maps("flows").Select(ReadChangedPath)]);
    }

    private (string Flow, IReadOnlyList<string> Path) ReadChangedPath(YamlMap map)
    {
        var fields = new Fields(map, faults, ["id", "path"]);
        return (RequireKnown(fields.Text("id"), _flows.Select(GetId), map.Line), ReadPath(fields));
    }

    private string[] ReadPath(Fields fields) =>
        [.. fields.Texts("path").Select(name => RequireKnown(name.Value, _partNames, name.Line))];

    private Backlog ReadBacklog(YamlMap map)
    {
        var fields = new Fields(map, faults, ["name", "items", "quota"]);
        return new Backlog(
            fields.Text("name"),
            fields.ParseNumber("items", fields.Text("items"), min: 1),
            fields.ParseNumber("quota", fields.Text("quota"), min: MinQuota));
    }

    private Flow ReadFlow(YamlMap map)
    {
        var fields = new Fields(map, faults, FlowKeys);
        var hits = fields.Texts("hits").Select(text => fields.ParseNumber("hits", text.Value, 0, 1)).ToArray();
        var flow = new Flow(fields.Text("id"), fields.Text("name"), fields.ParseNumber("rate", fields.Text("rate")))
        {
            Peak = ReadNumber("peak", min: 1),
            Items = ReadNumber("items", min: 1),
            Bytes = ReadNumber("bytes", min: 0),
            HotKeyRate = ReadNumber("hot", min: 0),
            Connections = ReadNumber("connections", min: 0),
            Size = ReadNumber("size", min: 0),
            Backlog = fields.Map("backlog") is { } backlog ? ReadBacklog(backlog) : null,
            Deadline = fields.Has("deadline") ? ReadNumber("deadline", min: 0) : null,
            HitRate = hits.Length == 0 ? null : new(hits.Max(), hits.Min()),
            IsDurable = fields.IsTrue("durable"),
            MayPause = fields.IsTrue("may-pause"),
            IsBulk = fields.IsTrue("bulk"),
            Reads = ReadReference(fields, "reads", _flows.Select(GetId)),
            Updates = ReadReference(fields, "updates", _flows.Select(GetId)),
            After = ReadReference(fields, "after", _flows.Select(GetId)),
            Scenario = ReadReference(fields, "asks", ScenarioCatalog.All.Select(scenario => scenario.Id)),
            Note = fields.OptionalText("note"),
        };
        _hints[flow] = new(
            fields.Text("ask"),
            [.. fields.Texts("words").Select(word => word.Value)],
            [.. fields.Texts("home-words").Select(word => word.Value)],
            ReadPath(fields));
        return flow;

        double ReadNumber(string key, double min) =>
            fields.OptionalText(key) is { } text ? fields.ParseNumber(key, text, min) : min;
    }

    private DesignBox ReadBox(YamlMap map)
    {
        var fields = new Fields(map, faults, ["name", "kind", "shards", "copies", "on-disk", "fifo", "same-as"]);
        var name = RequireKnown(fields.Text("name"), _partNames, map.Line);
        return new(name, name, fields.OneOf<BoxKind>("kind"))
        {
            Shards = fields.Has("shards") ? fields.Integer("shards", 1, MaxCount) : null,
            Copies = fields.Has("copies") ? fields.Integer("copies", 1, MaxCount) : null,
            IsOnDisk = fields.Has("on-disk") ? fields.IsTrue("on-disk") : null,
            IsFifo = fields.Has("fifo") ? fields.IsTrue("fifo") : null,
            SameAs = ReadReference(fields, "same-as", _partNames),
        };
    }

    private string? ReadReference(Fields fields, string key, IEnumerable<string> known) =>
        fields.OptionalText(key) is { } name ? RequireKnown(name, known, fields.LineOf(key)) : null;

    private string RequireKnown(string name, IEnumerable<string> known, int line)
    {
        if (!known.Contains(name, StringComparer.Ordinal))
        {
            faults.Add(line, $"\"{name}\" is unknown here.", $"Write one of {string.Join(", ", known)}.");
        }

        return name;
    }
}
