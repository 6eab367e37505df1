using Interview.Playback.Drawing;

namespace Interview.Playback.Narrators.Gossip;

/// <summary>Every node, beside how many know after each round. Its clock counts rounds. Node 0 has the news.</summary>
/// <param name="LearnedIn">The round in which each node learns the news, or null if it doesn't.</param>
/// <param name="Down">The nodes that have crashed.</param>
internal sealed record GossipScene(
    IReadOnlyList<int?> LearnedIn, IReadOnlyList<int> Down, IReadOnlyList<GossipScene.Contacts> Rounds) : StageScene
{
    public override string Kind => "gossip";

    /// <summary>How many more nodes can crash.</summary>
    public int CrashesLeft { get; init; }

    /// <summary>The node that the hint suggests crashing, if any.</summary>
    public int? Suggested { get; init; }

    /// <summary>A round's contacts, each as two nodes. The news travels from the first to the second.</summary>
    /// <param name="Known">How many nodes know afterward.</param>
    /// <param name="Wasted">The contacts that brought no news. In a large cluster, they're left out.</param>
    internal sealed record Contacts(
        int Known, IReadOnlyList<int[]> Pushes, IReadOnlyList<int[]> Pulls, IReadOnlyList<int[]> Wasted);
}
