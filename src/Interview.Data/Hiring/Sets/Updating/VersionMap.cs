using System.Collections.Immutable;
using System.Text.Json;
using Interview.Data.Model;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>Maps an updated test to its original version, in whose terms every attempt is scored.</summary>
/// <param name="Rows">For each row of the current version, its index in the original.</param>
/// <param name="Points">For each row of the original, its current points per question.</param>
/// <param name="Texts">Every text that an update introduced, oldest first.</param>
internal sealed record VersionMap(
    ImmutableArray<int> Rows, ImmutableArray<double> Points, ImmutableArray<UpdatedText> Texts)
{
    public static VersionMap Empty { get; } = new([], [], []);

    public static VersionMap Of(AssessmentRow test) =>
        test.VersionMap is { } json ? JsonSerializer.Deserialize<VersionMap>(json)! : Empty;

    public string Serialize() => JsonSerializer.Serialize(this);

    public int GetOriginalRow(int row) => Rows.IsEmpty ? row : Rows[row];

    public string GetOriginalHash(string hash) => Find(hash)?.OriginalHash ?? hash;

    public UpdatedText? Find(string hash) => Texts.LastOrDefault(text => text.Hash == hash);

    public UpdatedText? FindLatest(string original) => Texts.LastOrDefault(text => text.OriginalHash == original);

    /// <summary>Lists the hashes of all texts in which these original questions were asked.</summary>
    public List<string> ListHashes(IEnumerable<SnapshotItem> originals)
    {
        var hashes = originals.Select(item => item.ContentHash).ToHashSet(StringComparer.Ordinal);
        return [.. hashes, .. Texts.Where(text => hashes.Contains(text.OriginalHash)).Select(text => text.Hash)];
    }

    /// <summary>Returns the original version with the current points.</summary>
    public SetSnapshot ApplyPoints(SetSnapshot original)
    {
        if (Points.IsEmpty)
        {
            return original;
        }

        var parts = new List<SetPart>();
        var sections = new List<SetSection>();
        foreach (var section in original.Definition.Sections)
        {
            var updated = section.Parts.Zip(Points.Skip(parts.Count), (part, points) => part with { Points = points });
            sections.Add(section with { Parts = [.. updated] });
            parts.AddRange(sections[^1].Parts);
        }

        var items = original.Items
            .Select(item => item with { Points = parts.Find(part => part.IsQuestion(item.Question))?.Points });
        return new SetSnapshot(original.Definition with { Sections = [.. sections] }, [.. items]);
    }
}
