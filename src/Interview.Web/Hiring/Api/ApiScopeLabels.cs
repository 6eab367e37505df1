using System.Collections.Immutable;
using Interview.Data.Hiring.Api;

namespace Interview.Web.Hiring.Api;

/// <summary>Display labels for API key scopes.</summary>
internal static class ApiScopeLabels
{
    /// <summary>The scopes that users can select.</summary>
    public static readonly ImmutableArray<ApiScopes> Scopes =
        [ApiScopes.ReadSets, ApiScopes.ManageCandidates, ApiScopes.ReadResults];

    public static string GetLabel(ApiScopes scope) => scope switch
    {
        ApiScopes.ReadSets => "Read question sets",
        ApiScopes.ManageCandidates => "Manage candidates",
        ApiScopes.ReadResults => "Read results",
        _ => $"{scope}",
    };

    /// <summary>Describes everything that a key can do.</summary>
    public static string DescribeAll(ApiScopes scopes) =>
        string.Join(", ", Scopes.Where(scope => scopes.HasFlag(scope)).Select(GetLabel));
}
