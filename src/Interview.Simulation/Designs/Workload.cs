namespace Interview.Simulation.Designs;

/// <summary>What a design has to carry.</summary>
/// <param name="Budget">The most machines that it may use.</param>
/// <param name="Flows">The kinds of requests. The first is the main write.</param>
public sealed record Workload(int Budget, bool SurvivesZone, IReadOnlyList<Flow> Flows)
{
    /// <summary>The alternatives for a decision that a drawing can't show, such as push or pull.</summary>
    public IReadOnlyList<WorkloadOption> Options { get; init; } = [];

    public IEnumerable<Flow> GetFlows(string? choice)
    {
        var flows = Options.FirstOrDefault(option => option.Id == choice)?.Flows ?? Flows;
        return flows.Where(flow => flow.Rate > 0);
    }
}

public sealed record WorkloadOption(string Id, string Name, IReadOnlyList<Flow> Flows);

/// <summary>One kind of request.</summary>
/// <param name="Rate">The mean number per second.</param>
public sealed record Flow(string Id, string Name, double Rate)
{
    /// <summary>The peak rate as a multiple of the mean.</summary>
    public double Peak { get; init; } = 1;

    /// <summary>The fan-out or batch size of one request.</summary>
    public double Items { get; init; } = 1;

    /// <summary>The bytes that its home has to keep.</summary>
    public double Bytes { get; init; }

    /// <summary>The requests per second for the hottest key.</summary>
    public double HotKeyRate { get; init; }

    public double Connections { get; init; }

    /// <summary>The bytes that one request transfers, if bandwidth matters.</summary>
    public double Size { get; init; }

    public double PeakBitRate => Rate * Peak * Size * 8;

    /// <summary>A batch that arrives on this flow's path all at once, if any.</summary>
    public Backlog? Backlog { get; init; }

    /// <summary>The seconds that a request may wait, if that's limited.</summary>
    public double? Deadline { get; init; }

    /// <summary>The share of reads that a cache answers, or null if they can't be cached.</summary>
    public Bounds<double>? HitRate { get; init; }

    public bool IsDurable { get; init; }

    public bool MayPause { get; init; }

    /// <summary>Whether a time-series store or object storage suits it.</summary>
    public bool IsBulk { get; init; }

    /// <summary>The ID of the flow whose data it reads. Null for a write.</summary>
    public string? Reads { get; init; }

    /// <summary>The ID of the flow whose rows it changes.</summary>
    public string? Updates { get; init; }

    /// <summary>The ID of the flow whose home it shares.</summary>
    public string? Source => Reads ?? Updates;

    /// <summary>The ID of the flow that it continues.</summary>
    public string? After { get; init; }

    /// <summary>A scenario to ask about, whatever the path.</summary>
    public string? Scenario { get; init; }

    /// <summary>A sentence that explains its rate.</summary>
    public string? Note { get; init; }
}

/// <summary>A batch that drains at a rate that someone else sets, so more machines don't help.</summary>
/// <param name="Name">What it is, for use in a sentence, such as "a campaign".</param>
/// <param name="Quota">The items per second that may leave.</param>
public sealed record Backlog(string Name, double Items, double Quota)
{
    public double Seconds => Items / Quota;
}

/// <summary>What one machine of a kind can take.</summary>
public sealed record Capacity(BoxKind Kind, LoadUnit Unit, Bounds<double> Range);

public enum LoadUnit
{
    Read,
    Write,

    /// <summary>Writes to a single key.</summary>
    Key,
    Bytes,
    Connections,

    /// <summary>Bits per second.</summary>
    Bandwidth,
}

/// <summary>A value under the most and the least favorable assumptions.</summary>
public sealed record Bounds<T>(T Best, T Worst)
{
    internal T Get(bool isBest) => isBest ? Best : Worst;
}
