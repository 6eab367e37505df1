using System.Text.RegularExpressions;

namespace Interview.Benchmarks.Circuits;

/// <summary>A prerendered page, with the data needed to start its circuit.</summary>
/// <param name="Address">The URL after redirects.</param>
/// <remarks>
/// A <c>Blazor:{...}</c> comment of type "server" marks each interactive component and holds its protected descriptor.
/// Another comment holds the state persisted during prerendering.
/// </remarks>
internal sealed partial record LivePage(Uri Address, string Html)
{
    /// <summary>Whether the page has an interactive component.</summary>
    public bool IsLive => MarkerComment.IsMatch(Html);

    /// <summary>The marker of the only interactive component.</summary>
    public string Marker => MarkerComment.Match(Html) is { Success: true } found
        ? found.Groups["it"].Value
        : throw new NotMeasuredException($"{Address} has no live component.");

    /// <summary>The state that goes back to the server.</summary>
    public string State => StateComment.Match(Html).Groups["it"].Value;

    /// <summary>On a quiz's page, the session that starting over would end. It's empty if there's none.</summary>
    public string RunningSession => ReplacesField.Match(Html).Groups["it"].Value;

    /// <summary>Whom the page's forms were rendered for.</summary>
    public string FormOwner => OwnerField.Match(Html).Groups["it"].Value;

    [GeneratedRegex("""<!--Blazor:(?<it>\{"type":"server".*?\})-->""", RegexOptions.Singleline, 1000)]
    private static partial Regex MarkerComment { get; }

    [GeneratedRegex("<!--Blazor-Server-Component-State:(?<it>.*?)-->", RegexOptions.Singleline, 1000)]
    private static partial Regex StateComment { get; }

    [GeneratedRegex("""name="_owner" value="(?<it>[^"]+)""", RegexOptions.None, 1000)]
    private static partial Regex OwnerField { get; }

    [GeneratedRegex("""name="replaces" value="(?<it>[^"]+)""", RegexOptions.None, 1000)]
    private static partial Regex ReplacesField { get; }
}
