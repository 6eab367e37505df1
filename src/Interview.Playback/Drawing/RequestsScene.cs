namespace Interview.Playback.Drawing;

/// <summary>Requests that move from clients through a gate to a server, above a chart of the server's load.</summary>
/// <param name="Noun">What the dots stand for, in the plural.</param>
internal sealed record RequestsScene(string Clients, RequestGate Gate, string Server, string Noun) : StageScene
{
    public override string Kind => "requests";

    /// <summary>The unit of the scene's clock: "s", "ms", "steps", or "m:ss" for seconds that read as 1:00.</summary>
    public string Unit { get; init; } = "s";

    /// <summary>
    /// The seconds of traffic per second of playback, so that streams keep flowing while the clock waits for a single
    /// call. If it's null, they follow the clock.
    /// </summary>
    public double? Pace { get; init; }

    /// <summary>What the chart calls the server's capacity.</summary>
    public string CapacityLabel { get; init; } = "capacity";

    /// <summary>The period that starts the trouble, which is marked above the chart.</summary>
    public LoadScene.Phase? Cause { get; init; }

    public IReadOnlyList<RequestPhase> Phases { get; init; } = [];

    /// <summary>Returns a scene that stays as this one is at some time, and says nothing about any other.</summary>
    public RequestsScene FreezeAt(double time)
    {
        var phase = Phases.FirstOrDefault(phase => time <= phase.To) ?? Phases[^1];
        var from = Phases.TakeWhile(other => other != phase).LastOrDefault()?.To ?? Begin;
        var duration = phase.To - from;
        var progress = duration > 0 ? (time - from) / duration : 1;
        var frozen = new RequestPhase(End, Caption: "", Freeze(phase.Gate), Freeze(phase.Server), phase.Flows)
        {
            Branch = phase.Branch is null ? null : Freeze(phase.Branch),
        };
        return this with { Pace = Pace ?? duration / phase.Seconds, Phases = [frozen] };

        PartState Freeze(PartState part)
        {
            var level = double.Lerp(part.Start, part.End, progress);
            return part with { Start = level, End = level };
        }
    }
}

/// <summary>The part between the clients and the server.</summary>
internal sealed record RequestGate(GateKind Kind, string? Name = null);

internal enum GateKind
{
    None,
    Bucket,
    Breaker,
    Cache,
    Retry,
    Balancer,
}
