namespace Interview.Questions.Tests;

/// <summary>Valid files for the multipart kinds: order, match, cloze, and open.</summary>
public static class PartSamples
{
    public const string Id = "replication/parts";

    public const string Order = "kind: order\nbefore: [1 < 3, 2 < 3, 3 < 4]";

    public const string Steps = """
        Order a failover.

        1. A follower misses heartbeats.
        2. A new server is installed.
        3. The follower asks for votes.
           > It asks **after** its timeout.
        4. The follower leads.
        """;

    public const string Match = "kind: match";

    public const string Table = """
        Who needs what?

        | Work | Guarantee | Why |
        |---|---|---|
        | Sell a seat | A write on the `leader` | Two buyers must not both succeed. |
        | Show the plan | Any replica | |
        | Show the prices | Any replica | |
        |  | A global lock | |
        """;

    public const string Cloze = "kind: cloze";

    public const string Gaps = """
        Raft is *a protocol*.

        A candidate raises its {{term}} and needs {{3|three}} of five votes for the {{read-write
        lease}}.
        """;

    public const string Open = "kind: open";

    public const string Rubric = """
        What is a quorum?

        ## Model answer

        Enough replicas to decide.

        ## Rubric

        - Says that two quorums meet.
          > Terms: overlap, share a replica
        - Names a majority.
          > Terms: more than half
        - Gives a number.
        """;

    /// <summary>A file with some keys and a body up to the section "Why".</summary>
    public static string File(string keys, string body) => $"""
        ---
        id: {Id}
        title: Something in parts
        topic: replication/quorum
        level: 2
        sources: [gifford-1979]
        {keys}
        ---

        {body}

        ## Why

        Because it is so.

        """;
}
