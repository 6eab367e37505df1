using Interview.Playback.Drawing;

namespace Interview.Playback.Narrators.Placements;

/// <summary>One post and the feeds that get it, above the load of all accounts. It uses the load's clock.</summary>
/// <param name="IsCopied">Whether each feed gets a copy, instead of looking the post up.</param>
/// <param name="Author">Who posts.</param>
/// <param name="Delivery">What happens to the post.</param>
/// <param name="Load">The operations per second, against the store's capacity.</param>
internal sealed record FeedScene(bool IsCopied, string Author, string Delivery, MeterScene Load) : StageScene
{
    public override string Kind => "feed";
}
