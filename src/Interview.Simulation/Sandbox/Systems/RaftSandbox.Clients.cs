using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Sandbox.Runs;

namespace Interview.Simulation.Sandbox.Systems;

// The library's clients run a fixed workload without pausing. These pause between requests and never finish.
internal sealed partial class RaftSandbox
{
    private const int ThinkTimer = 0;
    private const int TimeoutTimer = 1;
    private const int RequestTimeoutMs = 900;

    private SandboxClient[] _clients = [new(), new()];
    private long _saved;

    private NodeAppearance GetClientAppearance(int self)
    {
        var client = _clients[self - Servers];
        return new("client", self == Servers ? GetWriterLabel(client) : GetReaderLabel(client));
    }

    private void HandleClientTimer(int self, int timer)
    {
        var client = _clients[self - Servers];
        if (timer == ThinkTimer)
        {
            client.Serial++;
            client.IsWaiting = true;
            client.Floor = _saved;
        }
        else
        {
            client.Target = (client.Target + 1) % Servers;
        }

        SendRequest(self, client);
    }

    private void SendRequest(int self, SandboxClient client)
    {
        var command = self == Servers
            ? new RaftCommand(RaftCommandKind.Write, client.Serial, self, client.Serial)
            : new RaftCommand(RaftCommandKind.Read, 0, self, client.Serial);
        Run.Send(self, client.Target, new ClientRequest(command));
        Run.SetTimer(self, TimeoutTimer, RequestTimeoutMs, RequestTimeoutMs);
    }

    private void HandleReply(int self, RaftMessage message)
    {
        var client = _clients[self - Servers];
        if (!client.IsWaiting)
        {
            return;
        }

        if (message is ClientRefusal refusal && refusal.Serial == client.Serial)
        {
            var namesAnotherLeader = refusal.Leader >= 0 && refusal.Leader != client.Target;
            if (namesAnotherLeader)
            {
                client.Target = refusal.Leader;
                SendRequest(self, client);
            }
        }
        else if (message is ClientReply reply && reply.Serial == client.Serial)
        {
            CompleteRequest(self, client, reply);
        }
    }

    private void CompleteRequest(int self, SandboxClient client, ClientReply reply)
    {
        client.IsWaiting = false;
        client.Result = reply.Value;
        Run.CancelTimer(self, TimeoutTimer);
        Run.SetTimer(self, ThinkTimer, shortestMs: 500, longestMs: 1100);
        if (self == Servers)
        {
            _saved = client.Serial;
            CheckSaved();
        }
        else if (reply.Value < client.Floor)
        {
            Run.ReportViolation(
                "Reads are fresh",
                $"The reader gets {Format(reply.Value)}, but {Format(client.Floor)} was already saved.",
                Plan.HasRule("early")
                    ? "The leader acknowledged the write before a majority had it."
                    : "A leader answered from memory, without checking with a majority that it's up to date.");
        }
    }
}
