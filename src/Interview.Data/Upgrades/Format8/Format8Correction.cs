using System.Text.Json;
using System.Text.Json.Nodes;
using Interview.Data.Hiring.Reports;
using Interview.Questions;

namespace Interview.Data.Upgrades;

/// <summary>A correction, as formats up to 8 stored it.</summary>
/// <param name="Same">Maps the original's parts to this text's. Null if a release matched them by position.</param>
internal sealed record Format8Correction(Question Text, CorrectionEntry Entry, Dictionary<int, int>? Same)
{
    public bool ChangesText => ToCorrection().ChangesText;

    public static Format8Correction Of(Correction correction, JsonNode? stored) =>
        new(correction.Text, correction.Entry, stored?[nameof(Same)].Deserialize<Dictionary<int, int>>());

    public Correction ToCorrection() => new(Text, Entry);

    /// <summary>Keeps <see cref="Same"/>, because nodes of format 8 go on scoring by it during an upgrade.</summary>
    public JsonNode ToJson()
    {
        var json = JsonSerializer.SerializeToNode(Entry)!;
        json[nameof(Same)] = JsonSerializer.SerializeToNode(Same);
        return json;
    }
}
