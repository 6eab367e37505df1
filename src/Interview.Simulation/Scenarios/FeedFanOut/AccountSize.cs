namespace Interview.Simulation.Scenarios.FeedFanOut;

/// <summary>The accounts of one size in the scenario <c>feed-fan-out</c>.</summary>
/// <param name="Accounts">How many accounts there are.</param>
/// <param name="Followers">How many followers each of them has.</param>
/// <param name="Posts">How often each of them posts in a day.</param>
/// <param name="IsPulled">Whether their posts are looked up; if not, they're copied into the feeds.</param>
public sealed record AccountSize(long Accounts, int Followers, decimal Posts, bool IsPulled)
{
    /// <summary>The total number of follow relationships for accounts of this size.</summary>
    public long Follows => Accounts * Followers;
}
