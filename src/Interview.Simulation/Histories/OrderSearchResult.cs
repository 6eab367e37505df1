namespace Interview.Simulation.Histories;

/// <summary>The result of a search for a legal order, as indexes into the searched operations.</summary>
/// <param name="Outcome">The verdict.</param>
/// <param name="Order">The legal order, or the longest valid prefix.</param>
/// <param name="Blocking">If illegal, an operation that can't follow the longest valid prefix.</param>
internal sealed record OrderSearchResult(Outcome Outcome, int[] Order, int? Blocking)
{
    /// <summary>The result of a search that exhausted its budget.</summary>
    public static readonly OrderSearchResult Unknown = new(Outcome.Unknown, [], null);
}
