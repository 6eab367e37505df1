using System.Collections.Immutable;
using Interview.Questions.Reading;
using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Questions.Runs;

/// <summary>Runs every order of an election on the Raft simulator.</summary>
public sealed record ElectionSetup(ElectionCheck Check) : RunSetup
{
    internal const string Model = "raft";

    internal static readonly ImmutableArray<string> Keys = ["votes", "fault"];

    private enum VoteStorage
    {
        Disk,
        Memory,
    }

    internal static ElectionSetup Read(Fields values)
    {
        var persistsVote = !values.Has("votes") || values.OneOf<VoteStorage>("votes") == VoteStorage.Disk;
        var fault = values.Has("fault") ? values.OneOf<ElectionFault>("fault") : ElectionFault.None;
        return new ElectionSetup(new ElectionCheck(persistsVote, fault));
    }

    public override ImmutableArray<RunResult> Run()
    {
        var hasTwoLeaders = Check.FindsTwoLeaders();
        return [new RunResult(this, [(RunResult.Holds, !hasTwoLeaders), ("two-leaders", hasTwoLeaders)])];
    }

    public override string GetFingerprint() => Check.ToString();
}
