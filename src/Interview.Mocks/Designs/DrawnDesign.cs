using System.Globalization;
using Interview.Mocks.Whiteboards;
using Interview.Questions.Mocks;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>A drawing as a design: what the candidate has confirmed, and proposals for the rest.</summary>
/// <remarks>
/// Each confirmation is stored with the proposal that it answered. An edit that changes a proposal asks for that step
/// again, and all other confirmations stay.
/// </remarks>
internal sealed class DrawnDesign
{
    public const int MaxCount = 100_000;
    public const int MaxStops = 20;

    /// <summary>Precedes a box's ID in the kind of another box that's grouped with it.</summary>
    public const string GroupPrefix = "=";

    private readonly Dictionary<string, string?> _fields;
    private readonly Dictionary<string, IReadOnlyList<string>> _paths = new(StringComparer.Ordinal);
    private readonly List<Proposal> _proposals = [];

    public DrawnDesign(MockWorkload workload, IReadOnlyList<Capacity> capacities, Whiteboard board)
    {
        _fields = board.Confirmations;
        var boxes = Group(KindProposer.Propose(board).ConvertAll(ReadBox));
        boxes = boxes.ConvertAll(box => ApplyDrawnSize(box, boxes));
        var owners = boxes.ToDictionary(box => box.Id, box => box.SameAs ?? box.Id, StringComparer.Ordinal);
        var arrows = board.Arrows.Select(arrow => (From: owners[arrow.From.Id], To: owners[arrow.To.Id]));
        var design = new Design(boxes, [.. arrows.Where(arrow => arrow.From != arrow.To).Distinct()], _paths)
        {
            Choice = GetField("choice") ?? workload.Worked.Choice,
            ServersForward = GetField("forward") == "yes",
        };
        foreach (var flow in workload.Workload.GetFlows(design.Choice))
        {
            _paths[flow.Id] = ReadPath(design, flow, new PathProposer(workload, design, flow));
        }

        Model = new DesignModel(workload.Workload, capacities, design);
        foreach (var sizedBox in SizedBoxes)
        {
            var groupedCount = boxes.Count(other => other.SameAs == sizedBox.Id);
            _proposals.Add(new Proposal(SetupStep.Counts, $"sized.{sizedBox.Id}", $"{sizedBox.Kind} {groupedCount}"));
        }
    }

    /// <summary>The design under its workload. Show its findings only if <see cref="HasResult"/>.</summary>
    public DesignModel Model { get; }

    /// <summary>The fields that confirm each step when they're stored.</summary>
    public IReadOnlyList<Proposal> Proposals => _proposals;

    /// <summary>The first step that isn't confirmed.</summary>
    public SetupStep NextStep => _proposals.Find(proposal => !IsAnswered(proposal))?.Step ?? SetupStep.Result;

    public bool IsConfirmed => NextStep == SetupStep.Result && Obstacle is null;

    /// <summary>Whether the run's findings hold: the setup is confirmed, or there's nothing to confirm.</summary>
    public bool HasResult => IsConfirmed || IsHopeless;

    /// <summary>Whether it's just one service and one overloaded database, which can't be misread.</summary>
    public bool IsHopeless
    {
        get
        {
            var parts = Model.Design.Boxes
                .Where(box => box is { SameAs: null, Kind: not (BoxKind.Client or BoxKind.Balancer) })
                .OrderBy(box => box.Kind)
                .ToList();
            return parts is [{ Kind: BoxKind.Service }, { Kind: BoxKind.Database } database]
                && Model.AtPeak.Findings.Any(finding => finding.IsOverload && finding.Box == database);
        }
    }

    /// <summary>A sentence on why the drawing can't run, or null if it can.</summary>
    public string? Obstacle
    {
        get
        {
            if (Model.Design.Boxes.Count == 0)
            {
                return "The board is empty. Draw a few boxes, and connect them with arrows.";
            }

            if (_paths.Values.Any(path => path.Count > MaxStops))
            {
                return $"A path can have up to {MaxStops} boxes. Remove some from it, or group them.";
            }

            return null;
        }
    }

    /// <summary>The boxes on a path that have machines to count.</summary>
    public IEnumerable<DesignBox> SizedBoxes =>
        Model.Paths.SelectMany(path => path.Stops).Where(box => box.HasMachines).Distinct();

    public static string FormatKind(DesignBox box) => box.SameAs is { } owner ? GroupPrefix + owner : $"{box.Kind}";

    public static string FormatAnswer(bool? answer) => answer switch
    {
        true => "yes",
        false => "no",
        null => "",
    };

    /// <summary>Parses a number of shards or copies. Anything else, including 0, leaves the count open.</summary>
    public static int? ParseCount(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count) && count > 0 ? count : null;

    /// <summary>Points each grouped box at the end of its chain. A box in a cycle stands alone.</summary>
    private static List<DesignBox> Group(List<DesignBox> boxes)
    {
        var byId = boxes.ToDictionary(box => box.Id, StringComparer.Ordinal);
        return boxes.ConvertAll(box =>
        {
            var owner = box;
            var seen = new HashSet<string>(StringComparer.Ordinal);
            while (seen.Add(owner.Id) && owner.SameAs is { } id && byId.TryGetValue(id, out var next))
            {
                owner = next;
            }

            return box with { Kind = owner.Kind, SameAs = owner == box ? null : owner.Id };
        });
    }

    private static bool? ParseAnswer(string? text) => string.IsNullOrEmpty(text) ? null : text == "yes";

    private string? GetField(string name) => _fields.GetValueOrDefault(name);

    private string[] GetIds(string name) => GetField(name)?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [];

    private bool IsAnswered(Proposal proposal) => GetField(proposal.Field) == proposal.Value;

    private DesignBox ReadBox(DesignBox box)
    {
        var proposal = new Proposal(SetupStep.Kinds, $"proposed-kind.{box.Id}", FormatKind(box));
        _proposals.Add(proposal);

        var answer = IsAnswered(proposal) ? GetField($"kind.{box.Id}") ?? "" : FormatKind(box);
        var kind = Enum.TryParse<BoxKind>(answer, out var named) && Enum.IsDefined(named) ? named : box.Kind;
        var onDisk = kind is BoxKind.Cache or BoxKind.Queue ? GetField($"disk.{box.Id}") : null;
        return box with
        {
            Kind = kind,
            SameAs = answer.StartsWith(GroupPrefix, StringComparison.Ordinal) ? answer[GroupPrefix.Length..] : null,
            Shards = ParseCount(GetField($"shards.{box.Id}")),
            Copies = ParseCount(GetField($"copies.{box.Id}")),
            IsOnDisk = ParseAnswer(onDisk),
            IsFifo = kind == BoxKind.Queue ? ParseAnswer(GetField($"fifo.{box.Id}")) : null,
        };
    }

    /// <summary>A database that's drawn as a single server has one shard, until the user says otherwise.</summary>
    private DesignBox ApplyDrawnSize(DesignBox box, List<DesignBox> boxes)
    {
        if (GetField($"shards.{box.Id}") is not (null or "1") || !KindProposer.IsSingleServer(box, boxes))
        {
            return box;
        }

        return box with { Shards = 1, IsSizedByDrawing = true };
    }

    private string? ReadHome(Design design, Flow flow, string? proposed)
    {
        var proposal = new Proposal(SetupStep.Paths, $"proposed-home.{flow.Id}", proposed ?? "");
        _proposals.Add(proposal);

        var answer = GetField($"home.{flow.Id}");
        if (answer == "" && IsAnswered(proposal))
        {
            return null;
        }

        var followsWrites = flow.Reads is not null && answer == GetField(proposal.Field);
        if (followsWrites || design.Find(answer) is not { } chosen)
        {
            return proposed;
        }

        return chosen.SameAs ?? chosen.Id;
    }

    /// <summary>Takes the current proposal, and repeats the candidate's changes to the one that they saw.</summary>
    private List<string> ReadPath(Design design, Flow flow, PathProposer proposer)
    {
        var home = ReadHome(design, flow, proposer.ProposeHome());
        var path = home is null ? [] : proposer.ProposePath(home);
        var proposal = new Proposal(SetupStep.Paths, $"proposed-path.{flow.Id}", string.Join(' ', path));
        _proposals.Add(proposal);

        // The stored proposal ends with its home, which is chosen separately.
        var shownIds = GetIds(proposal.Field).SkipLast(1).ToHashSet(StringComparer.Ordinal);
        var chosenIds = GetIds($"path.{flow.Id}").ToHashSet(StringComparer.Ordinal);
        path.RemoveAll(id => id != home && shownIds.Contains(id) && !chosenIds.Contains(id));
        foreach (var box in design.Boxes.Where(box => chosenIds.Contains(box.Id) && !shownIds.Contains(box.Id)))
        {
            if (path.Count is > 0 and <= MaxStops && !path.Contains(box.Id))
            {
                // An added box goes right after its caller, or else right before its callee or the home.
                var calleeIndex = path.FindIndex(id => id == home || design.Arrows.Contains((box.Id, id)));
                var callerIndex = path[..calleeIndex].FindLastIndex(id => design.Arrows.Contains((id, box.Id)));
                path.Insert(callerIndex < 0 ? calleeIndex : callerIndex + 1, box.Id);
            }
        }

        return path;
    }
}

internal sealed record Proposal(SetupStep Step, string Field, string Value);

internal enum SetupStep
{
    Kinds,
    Paths,
    Counts,
    Result,
}
