using System.IO.Compression;
using System.Text.Json;

namespace Interview.Data.Sessions;

/// <summary>The questions that a device could save offline under data format 4, which didn't keep them.</summary>
/// <remarks>
/// A device may still hold unsent answers to them, which no upgrade can reach. <c>format-4-questions.json.gz</c> has
/// their texts by question ID, and never changes.
/// </remarks>
internal static class ArchivedQuestions
{
    private static readonly Lazy<Dictionary<string, string>> Sources = new(ReadSources);

    public static string? FindSource(string questionId) => Sources.Value.GetValueOrDefault(questionId);

    private static Dictionary<string, string> ReadSources()
    {
        using var resource = typeof(ArchivedQuestions).Assembly.GetManifestResourceStream("format-4-questions")!;
        using var json = new GZipStream(resource, CompressionMode.Decompress);
        return JsonSerializer.Deserialize<Dictionary<string, string>>(json)!;
    }
}
