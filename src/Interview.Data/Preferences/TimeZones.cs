using System.Collections.Frozen;
using System.Collections.Immutable;
using TimeZoneConverter;

namespace Interview.Data.Preferences;

/// <summary>
/// Looks up time zones by IANA name. Browsers still send old names, such as <c>Asia/Calcutta</c>, that some systems
/// don't recognize.
/// </summary>
public static class TimeZones
{
    private static readonly FrozenSet<string> KnownNames =
        TZConvert.KnownIanaTimeZoneNames.ToFrozenSet(StringComparer.Ordinal);

    /// <summary>The selectable time zone names, sorted, excluding abbreviations and fixed offsets.</summary>
    public static ImmutableArray<string> Names { get; } =
        [.. KnownNames.Where(IsGeographic).Append("UTC").Order(StringComparer.Ordinal)];

    /// <summary>Returns the time zone with an IANA name, or null if the name is unknown.</summary>
    public static TimeZoneInfo? Find(string? name)
    {
        if (name is null || !KnownNames.Contains(name))
        {
            return null;
        }

        return TZConvert.TryGetTimeZoneInfo(name, out var zone) ? zone : null;
    }

    private static bool IsGeographic(string name) =>
        name.Contains('/', StringComparison.Ordinal)
        && !name.StartsWith("Etc/", StringComparison.Ordinal)
        && !name.StartsWith("SystemV/", StringComparison.Ordinal)
        && !name.StartsWith("US/", StringComparison.Ordinal);
}
