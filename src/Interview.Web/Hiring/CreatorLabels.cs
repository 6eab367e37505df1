using Interview.Data.Hiring.Members;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring;

/// <summary>Display text for who created what.</summary>
internal static class CreatorLabels
{
    /// <summary>The creator, formatted to start a sentence.</summary>
    public static string FormatSubject(GrantCreator creator) => creator.Email ?? "A deleted user";

    /// <summary>Formats a creator's byline, such as <c>by name@example.org</c>.</summary>
    public static string FormatByline(GrantCreator creator) => $"by {creator.Email ?? "someone whose account is gone"}";

    /// <summary>Summarizes a member's leftover items, such as <c>1 API key and 2 links to results</c>.</summary>
    public static string DescribeOrphanedGrants(IEnumerable<OrphanedGrant> grants)
    {
        var counts = grants.CountBy(grant => grant.Kind).Select(kind => FormatCount(kind.Key, kind.Value)).ToArray();
        if (counts.Length <= 2)
        {
            return string.Join(" and ", counts);
        }

        return $"{string.Join(", ", counts[..^1])}, and {counts[^1]}";
    }

    /// <summary>Formats a count of leftover items, such as <c>2 API keys</c>.</summary>
    public static string FormatCount(GrantKind kind, int count) => kind switch
    {
        GrantKind.Key => Numbers.Pluralize(count, "API key"),
        GrantKind.ReportLink => $"{Numbers.Pluralize(count, "link")} to results",
        GrantKind.Webhook => Numbers.Pluralize(count, "webhook"),
        _ => $"{Numbers.Pluralize(count, "rule")} for company sign-in",
    };
}
