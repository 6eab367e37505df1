using System.Globalization;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.VersionCheck;

/// <summary>Writers that each read a row's version, and save their change only if it's still the same.</summary>
/// <remarks>Beyond four writers or two resends, it's only part of what <see cref="LockstepRounds"/> counts.</remarks>
public sealed class VersionCheckProgram(Settings settings) : RaceProgram
{
    /// <summary>Every resend fails in the same way.</summary>
    public const int MaxResends = 2;

    private const int MaxClients = 4;

    public string Table { get; init; } = "records";

    public override int ClientCount => Math.Min(Writers, MaxClients);

    public int Writers => settings.Whole(VersionCheckScenario.Writers);

    /// <summary>The retry limit, or null if there's none.</summary>
    public int? MaxRetries
    {
        get
        {
            if (settings.Text(VersionCheckScenario.Arrival) != VersionCheckScenario.Lockstep)
            {
                return 0;
            }

            var limit = settings.Text(VersionCheckScenario.Retries);
            return limit == VersionCheckScenario.Unlimited ? null : int.Parse(limit, CultureInfo.InvariantCulture);
        }
    }

    /// <summary>Whether a writer retries with the version that it has already sent.</summary>
    public bool Resends => settings.Text(VersionCheckScenario.Resend) == VersionCheckScenario.Blind && MaxRetries != 0;

    internal override IReadOnlyList<RaceInvariant> Invariants =>
    [
        new("based-on-newest", state => state.Values[0] == state.Counters[0], "a change is overwritten"),
        new("all-stored", state => state.Counters[0] == ClientCount, "a change isn't saved"),
    ];

    /// <summary>A refusal is the check at work, so it's a failure only if the writer's retries can't succeed.</summary>
    private protected override string Declarations => $"""
        shared version = 0 in {Table}
        counter Saved hidden
        promise version = {(Resends ? $"{ClientCount}" : "Saved")}
        """;

    private protected override IEnumerable<string> ListSteps(int client) =>
    [
        "read version -> v",
        $"*compare-and-set version from v to v + 1 or {FormatLossAction()} \"Saved\"; count Saved",
    ];

    private string FormatLossAction()
    {
        if (MaxRetries == 0)
        {
            return "stop";
        }

        if (Resends)
        {
            return $"resend {Math.Min(MaxRetries ?? MaxResends, MaxResends)}";
        }

        return MaxRetries < ClientCount - 1 ? $"retry {MaxRetries}" : "retry";
    }
}
