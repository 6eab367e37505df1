using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Reading;

namespace Interview.Data.Upgrades;

/// <summary>Reconstructs the content of sessions from data formats 2 and 3, which stored no snapshots.</summary>
/// <remarks>
/// <c>format-3-outlines.json.gz</c> never changes. For each mock and script of that release, it has the file's hash and
/// an outline in the same format, reduced to what the conversation, marks, and verdict depend on.
/// </remarks>
/// <param name="bank">The content that the app serves.</param>
/// <param name="shippedFolder">The content that came with the app, to tell our edits from an operator's files.</param>
internal sealed partial class LegacySnapshots(QuestionBank bank, string shippedFolder)
{
    private readonly Lazy<Dictionary<string, ReleasedFile>> _released = new(ReadReleasedFiles);

    /// <summary>The snapshot for a mock's slug or an exercise's id, or null if its text is unknown.</summary>
    public string? Find(string id)
    {
        // A timed exercise stores the verdict of each attempt, so the current exercise is enough.
        if (bank.Find(id) is { } exercise)
        {
            return exercise.Source;
        }

        var current = bank.Scripts.CreateSnapshot(id) is { } snapshot ? MockSource.Deserialize(snapshot) : null;
        var mock = FindText(MockSource.MockPath(id), current?.Mock);
        var script = FindText(MockSource.ScriptPath(id), current?.Script);
        if (mock is null)
        {
            return null;
        }

        return new MockSource(mock, script ?? MockSource.EmptyScript).Serialize();
    }

    private string? FindText(string path, string? current)
    {
        var released = _released.Value.GetValueOrDefault(path);
        if (released is null || current is null)
        {
            return current ?? released?.Outline;
        }

        // The 30-second answers were added later, and no session shows them.
        var bytes = Encoding.UTF8.GetBytes(ShortAnswerRegex().Replace(current, ""));
        var isUnchanged = Convert.ToHexStringLower(SHA256.HashData(bytes)) == released.Hash;
        var isOperatorFile = current != BankFile.Read(shippedFolder, path).Text;
        return isUnchanged || isOperatorFile ? current : released.Outline;
    }

    private static Dictionary<string, ReleasedFile> ReadReleasedFiles()
    {
        using var resource = typeof(LegacySnapshots).Assembly.GetManifestResourceStream("format-3-outlines")!;
        using var json = new GZipStream(resource, CompressionMode.Decompress);
        return JsonSerializer.Deserialize<Dictionary<string, ReleasedFile>>(json)!;
    }

    [GeneratedRegex(@"^answer: >-\n(  .*\n)+", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex ShortAnswerRegex();

    private sealed record ReleasedFile(string Hash, string Outline);
}
