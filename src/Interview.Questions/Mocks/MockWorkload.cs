using Interview.Simulation.Designs;

namespace Interview.Questions.Mocks;

/// <summary>What a mock declares under <c>run</c>: the load, and how its worked design carries it.</summary>
/// <param name="Hints">What helps to find each flow in a drawing, including each option's version of it.</param>
/// <param name="Worked">The worked design, without paths.</param>
public sealed record MockWorkload(Workload Workload, IReadOnlyDictionary<Flow, FlowHints> Hints, Design Worked)
{
    public const string FifoAnswer = "fifo";
    public const string LanesAnswer = "lanes";

    /// <summary>Whether candidates can run their drawing. The worked design runs either way.</summary>
    public bool IsOfferedInRounds { get; init; }

    /// <summary>Whether the task's question is about the order of its queue.</summary>
    public bool AsksAboutOrder => Workload.Options.Count == 0 && Workload.Flows.Any(flow => flow.Backlog is not null);

    /// <summary>The one question that a drawing can't answer, if the task has one.</summary>
    public string? Question => AsksAboutOrder ? FifoPrompt ?? "Is work done in the order it arrives?" : ChoicePrompt;

    /// <summary>The question's answers in alphabetical order, because a file lists the right one first.</summary>
    public IEnumerable<WorkloadOption> Answers => AsksAboutOrder
        ? [new(LanesAnswer, "No, some go ahead of others", []), new(FifoAnswer, "Yes, first in, first out", [])]
        : Workload.Options.OrderBy(option => option.Name, StringComparer.OrdinalIgnoreCase);

    /// <summary>A sentence on which numbers aren't from the interview's prompt.</summary>
    public string? Assumed { get; init; }

    /// <summary>The question that the workload's options answer.</summary>
    public string? ChoicePrompt { get; init; }

    /// <summary>The question whether a queue hands out its work in order of arrival.</summary>
    public string? FifoPrompt { get; init; }

    /// <summary>The wrong design that the run is meant to rule out, if the file declares one.</summary>
    public TemptingDesign? Tempting { get; init; }

    /// <summary>Whether users can grow <see cref="SingleServer"/> until it carries the load.</summary>
    public bool HasChallenge { get; init; }

    public int Line { get; init; }

    /// <summary>One server in front of one database.</summary>
    public Design SingleServer => GetSingleServer(Worked.Choice);

    internal Design GetSingleServer(string? choice)
    {
        DesignBox[] boxes =
        [
            new("client", "Client", BoxKind.Client),
            new("server", "Server", BoxKind.Service) { Copies = 1 },
            new("database", "Database", BoxKind.Database) { Shards = 1, Copies = 1 },
        ];
        var paths = ListPaths(choice, GetSingleServerPath);
        return new Design([.. boxes], [("client", "server"), ("server", "database")], paths) { Choice = choice };
    }

    public Design GetWorkedDesign(string? choice = null)
    {
        choice = Workload.Options.FirstOrDefault(option => option.Id == choice)?.Id ?? Worked.Choice;
        return Worked with { Choice = choice, Paths = ListPaths(choice, flow => Hints[flow].WorkedPath) };
    }

    /// <summary>Applies the tempting design's changes to the worked design.</summary>
    internal Design GetTemptingDesign(TemptingDesign tempting)
    {
        var design = GetWorkedDesign(tempting.Choice);
        var paths = new Dictionary<string, IReadOnlyList<string>>(design.Paths, StringComparer.Ordinal);
        foreach (var (flow, path) in tempting.Paths)
        {
            paths[flow] = path;
        }

        var boxes = design.Boxes.Select(box => tempting.Boxes.FirstOrDefault(changed => changed.Id == box.Id) ?? box);
        return design with { Boxes = [.. boxes], Paths = paths };
    }

    private static string[] GetSingleServerPath(Flow flow) => flow switch
    {
        { Connections: > 0 } => ["server"],
        { After: not null } => ["server", "database"],
        _ => ["client", "server", "database"],
    };

    private Dictionary<string, IReadOnlyList<string>> ListPaths(
        string? choice, Func<Flow, IReadOnlyList<string>> getPath) =>
        Workload.GetFlows(choice).ToDictionary(flow => flow.Id, getPath, StringComparer.Ordinal);
}

/// <summary>What helps to find a flow in a drawing.</summary>
/// <param name="Prompt">The question that asks for its home.</param>
/// <param name="Words">Parts of the labels of boxes on its path.</param>
/// <param name="HomeWords">Parts of its home's label.</param>
public sealed record FlowHints(string Prompt, string[] Words, string[] HomeWords, string[] WorkedPath)
{
    public bool IsOnPath(string label) => Words.Any(word => label.Contains(word, StringComparison.OrdinalIgnoreCase));

    public int CountHomeWords(string label) =>
        HomeWords.Count(word => label.Contains(word, StringComparison.OrdinalIgnoreCase));
}

/// <summary>A wrong design, as a drawing or as changes to the worked one.</summary>
/// <param name="Rule">The rule that it fails.</param>
/// <param name="Flow">The ID of the flow whose load makes it fail.</param>
/// <param name="Drawing">Chains of labels, such as <c>Browser -> API -> Postgres</c>.</param>
public sealed record TemptingDesign(
    DesignRule Rule,
    string Flow,
    string? Choice,
    IReadOnlyList<string> Drawing,
    IReadOnlyList<DesignBox> Boxes,
    IReadOnlyList<(string Flow, IReadOnlyList<string> Path)> Paths);
