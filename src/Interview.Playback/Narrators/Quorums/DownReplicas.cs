using System.Collections.Immutable;

namespace Interview.Playback.Narrators.Quorums;

/// <summary>Which replicas are down. They're interchangeable, so only their count affects the result.</summary>
/// <param name="Total">The number of replicas.</param>
/// <param name="Numbers">The one-based numbers of the replicas that are down.</param>
internal sealed record DownReplicas(int Total, ImmutableSortedSet<int> Numbers)
{
    /// <summary>
    /// The selection in URL form, such as <c>1.3</c>. Empty for the default, in which the last replicas are down.
    /// </summary>
    public string Selection => Numbers.All(number => number > Total - Numbers.Count) ? "" : string.Join('.', Numbers);

    /// <summary>The replicas' numbers in a model's order. A model always takes the last replicas down.</summary>
    public IEnumerable<int> LiveFirst => Enumerable.Range(1, Total).OrderBy(Numbers.Contains);

    /// <summary>Maps each replica's name in the model to its name in the picture.</summary>
    public IEnumerable<KeyValuePair<string, string>> ModelNames =>
        LiveFirst.Select((number, index) => KeyValuePair.Create($"S{index + 1}", $"S{number}"));

    /// <summary>Takes the selected replicas first, and then the last ones, until it has enough.</summary>
    public static DownReplicas Parse(string selection, int total, int count)
    {
        var selected = selection.Split('.');
        var candidates = Enumerable.Range(1, total).Reverse()
            .OrderByDescending(number => selected.Contains($"{number}", StringComparer.Ordinal));
        return new DownReplicas(total, [.. candidates.Take(count)]);
    }

    /// <summary>Returns, for each replica, the query string that takes it down or brings it back.</summary>
    public string[] ListToggles() =>
    [
        .. Enumerable.Range(1, Total)
            .Select(number => this with { Numbers = Numbers.SymmetricExcept([number]) })
            .Select(next => $"down={next.Numbers.Count}&selected={next.Selection}"),
    ];
}
