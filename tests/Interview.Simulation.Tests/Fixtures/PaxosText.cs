using System.Globalization;
using Interview.Simulation.Clusters.Protocols.Registers;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Hashing and trace text for the Paxos register.</summary>
internal static class PaxosText
{
    public static void AddTo(Ballot ballot, Fingerprint digest) => digest.Add(ballot.Round).Add(ballot.Server);

    public static void AddTo(Proposal? proposal, Fingerprint digest) =>
        digest.Add(proposal?.Request ?? -1).Add(proposal?.Client ?? -1).Add(proposal?.Value ?? -1);

    public static void AddTo(AcceptedProposal? accepted, Fingerprint digest)
    {
        AddTo(accepted?.Ballot ?? default, digest);
        AddTo(accepted?.Proposal, digest);
    }

    public static string DescribeMessage(in PaxosMessage message)
    {
        var ballot = Format(message.Ballot);
        return message.Kind switch
        {
            PaxosMessageKind.Prepare => $"Prepare({ballot})",
            PaxosMessageKind.Prepared => $"Prepared({ballot}, {Format(message.Accepted)})",
            PaxosMessageKind.Accepted => $"Accepted({ballot})",
            _ => $"{message.Kind}({ballot}, {message.Proposal?.Value})",
        };
    }

    public static void DescribeState(PaxosServer server, ICollection<StateChange> into)
    {
        into.Add(new StateChange("ballot", Format(server.Ballot)));
        into.Add(new StateChange("accepted", Format(server.Accepted)));
        into.Add(new StateChange("decided", server.IsDecided ? "yes" : "no"));
    }

    public static string WhyIgnored(PaxosServer server, in RegisterMessage<PaxosMessage> message)
    {
        if (server.IsDecided)
        {
            return "The server already knows the decision.";
        }

        return message.Kind switch
        {
            RegisterMessageKind.Put => "The server is already proposing.",
            RegisterMessageKind.Get => "The server doesn't know of any decision.",
            _ => $"The server is in ballot {Format(server.Ballot)}, and the message is about ballot "
                + $"{Format(message.Internal.Ballot)}.",
        };
    }

    private static string Format(Ballot ballot) =>
        string.Create(CultureInfo.InvariantCulture, $"{ballot.Round}.{ballot.Server + 1}");

    private static string Format(AcceptedProposal? accepted) => accepted is { } known
        ? string.Create(CultureInfo.InvariantCulture, $"{known.Proposal.Value} in {Format(known.Ballot)}")
        : "nothing";
}
