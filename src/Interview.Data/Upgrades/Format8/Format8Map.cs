using System.Collections.Immutable;
using System.Text.Json;
using Interview.Data.Model;

namespace Interview.Data.Upgrades;

/// <summary>A test's version map, as formats 7 and 8 stored it.</summary>
internal sealed record Format8Map(
    ImmutableArray<int> Rows, ImmutableArray<double> Points, ImmutableArray<Format8Text> Texts)
{
    public static Format8Map Of(AssessmentRow test) =>
        test.VersionMap is { } json ? JsonSerializer.Deserialize<Format8Map>(json)! : new([], [], []);

    public string Serialize() => JsonSerializer.Serialize(this);
}
