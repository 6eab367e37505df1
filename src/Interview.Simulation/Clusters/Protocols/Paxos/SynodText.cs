using System.Globalization;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.Paxos;

/// <summary>Hashing and trace text for the Paxos synod.</summary>
internal static class SynodText
{
    public static void AddTo(in SynodProcess state, Fingerprint digest) => digest
        .Add(state.Round).Add(state.AcceptedRound).Add(state.Value)
        .Add(unchecked((long)state.Heard)).Add(state.IsAccepting ? 1 : 0).Add(state.Chosen);

    public static string DescribeMessage(in SynodMessage message)
    {
        var round = Number(message.Round);
        var before = Number(message.AcceptedRound);
        return message.Kind switch
        {
            SynodMessageKind.Prepare => $"Prepare for round {round}",
            SynodMessageKind.Promise when message.AcceptedRound == 0 =>
                $"a promise for round {round}, nothing accepted",
            SynodMessageKind.Promise => $"a promise for round {round}, {message.Value} accepted in round {before}",
            SynodMessageKind.Accept => $"Accept {message.Value} in round {round}",
            SynodMessageKind.Accepted => $"Accepted {message.Value} in round {round}",
            _ => $"a rejection of round {round} (round {before} is promised)",
        };
    }

    public static string GetLabel(in SynodMessage message) => message.Kind switch
    {
        SynodMessageKind.Prepare or SynodMessageKind.Accept or SynodMessageKind.Accepted => DescribeMessage(message),
        SynodMessageKind.Promise => $"promise for round {Number(message.Round)}",
        _ => $"rejection of round {Number(message.Round)}",
    };

    public static void DescribeState(bool isAcceptor, in SynodProcess state, ICollection<StateChange> into)
    {
        if (isAcceptor)
        {
            into.Add(new StateChange("promised", Number(state.Round)));
            into.Add(new StateChange(
                "accepted", state.AcceptedRound == 0 ? "nothing" : $"{state.Value} in {Number(state.AcceptedRound)}"));
        }
        else
        {
            into.Add(new StateChange("round", Number(state.Round)));
            into.Add(new StateChange("proposes", state.Value.ToString()));
        }
    }

    public static string WhyIgnored(in SynodProcess state, in SynodMessage message) => message.Round != state.Round
        ? $"The proposer is in round {Number(state.Round)}, and the answer is about round {Number(message.Round)}."
        : "The proposer already has a majority.";

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);
}
