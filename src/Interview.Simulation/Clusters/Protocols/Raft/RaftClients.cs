namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Raft client logic: runs each plan's operations in order, retrying with the same serial number.</summary>
internal sealed class RaftClients(RaftOptions options)
{
    public RaftClient Start(int self, Effects<RaftMessage> effects) =>
        Begin(self, new RaftClient(Done: 0, Target: 0, Tries: 0), effects);

    public RaftClient On(int self, RaftClient client, in Input<RaftMessage> input, Effects<RaftMessage> effects)
    {
        if (client.Done == GetPlan(self).Operations.Length)
        {
            return client;
        }

        if (input.Kind == InputKind.Timer)
        {
            return Ask(self, client with { Target = (client.Target + 1) % options.Servers }, effects);
        }

        var serial = client.Done + 1;
        switch (input.Message)
        {
            case ClientReply reply when reply.Serial == serial:
                effects.CancelTimer(RaftNode.PatienceTimer);
                effects.Return(reply.Value);
                return Begin(self, client with { Done = serial, Tries = 0 }, effects);
            case ClientRefusal refusal when refusal.Serial == serial && IsRedirect(refusal, input.From, client):
                return Ask(self, client with { Target = refusal.Leader }, effects);
            default:
                return client;
        }
    }

    /// <summary>Whether the server that the client asked last names another server as the leader.</summary>
    private static bool IsRedirect(ClientRefusal refusal, int from, RaftClient client) =>
        from == client.Target && refusal.Leader >= 0 && refusal.Leader != client.Target;

    private RaftClient Begin(int self, RaftClient client, Effects<RaftMessage> effects)
    {
        if (client.Done == GetPlan(self).Operations.Length)
        {
            return client;
        }

        effects.Invoke(GetPlan(self).Operations[client.Done].Code);
        return Ask(self, client, effects);
    }

    private RaftClient Ask(int self, RaftClient client, Effects<RaftMessage> effects)
    {
        var plan = GetPlan(self);
        if (client.Tries >= plan.MaxTries)
        {
            return client;
        }

        var command = plan.Operations[client.Done] with { Client = self, Serial = client.Done + 1 };
        effects.Send(client.Target, new ClientRequest(command));
        if (client.Tries + 1 < plan.MaxTries)
        {
            effects.SetTimer(RaftNode.PatienceTimer, plan.Patience, plan.Patience);
        }

        // Unlimited retries aren't counted, so that they don't create distinct states.
        return plan.MaxTries == int.MaxValue ? client : client with { Tries = client.Tries + 1 };
    }

    private RaftClientPlan GetPlan(int self) => options.Clients[self - options.Servers];
}
