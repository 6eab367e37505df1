using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.TwoPhaseCommit;

/// <summary>The state of a transaction's coordinator and participants.</summary>
/// <param name="Parts">Each participant's state.</param>
/// <param name="Mail">The message in flight between the coordinator and each participant.</param>
/// <param name="Votes">The votes that the coordinator has received, one bit each.</param>
/// <param name="Told">The participants that were told the decision, one bit each.</param>
/// <param name="Decision">The decision in the coordinator's log.</param>
/// <param name="IsDown">Whether the coordinator is down.</param>
/// <param name="HasCrashed">Whether it has crashed once.</param>
internal sealed record CommitState(
    Sequence<CommitPart> Parts,
    Sequence<CommitMail> Mail,
    int Votes,
    int Told,
    CommitPart Decision,
    bool IsDown,
    bool HasCrashed) : IDigested
{
    public void AddTo(Fingerprint digest)
    {
        digest.Add(Votes).Add(Told).Add((int)Decision).Add(IsDown ? 1 : 0).Add(HasCrashed ? 1 : 0);
        for (var i = 0; i < Parts.Count; i++)
        {
            digest.Add((int)Parts[i]).Add((int)Mail[i]);
        }
    }
}
