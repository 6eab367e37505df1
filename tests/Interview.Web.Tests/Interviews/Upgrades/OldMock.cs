using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Architecture.Tests;
using Interview.Mocks.Sessions;

namespace Interview.Web.Tests.Interviews.Upgrades;

/// <summary>A mock on the URL shortener as a release stored it, and what the app showed for it then.</summary>
/// <remarks>
/// Releases played the sessions in the two text files, which never change. <c>old-mocks.json</c> makes variants of
/// them.
/// Its expected values were read from the pages of the last version that graded such a session when it was opened.
/// </remarks>
internal sealed record OldMock(string Name, string[] Shown)
{
    private static readonly JsonSerializerOptions Json = new() { Converters = { new JsonStringEnumConverter() } };

    public static IReadOnlyList<OldMock> All { get; } =
        JsonSerializer.Deserialize<OldMock[]>(string.Concat(ReadLines("old-mocks.json")))!;

    /// <summary>The mock and its script in data format 6.</summary>
    public static string Snapshot => ReadLines("format-6-rounds.txt")[0];

    public string? File { get; init; }

    public int Line { get; init; }

    /// <summary>Replaces the grading version.</summary>
    public string? Version { get; init; }

    /// <summary>The start of the text of the first event to leave out.</summary>
    public string? StopsAt { get; init; }

    /// <summary>More events, a minute apart: each one's role, kind, and text.</summary>
    public string[] Added { get; init; } = [];

    public bool HasPartner { get; init; }

    /// <summary>What the report showed only to its candidate.</summary>
    public string[] Private { get; init; } = [];

    /// <summary>The result in Progress, or null if the mock wasn't listed.</summary>
    public string? Progress { get; init; }

    public static OldMock Get(string name) => All.Single(mock => mock.Name == name);

    public StoredMock Load()
    {
        var session = File is null
            ? new StoredMock(InterviewLevel.Mid, Events: [], Papers: [])
            : JsonSerializer.Deserialize<StoredMock>(ReadLines(File)[Line - 1], Json)!;
        var events = session.Events
            .TakeWhile(stored => StopsAt is null || !stored.Text.StartsWith(StopsAt, StringComparison.Ordinal))
            .ToList();
        if (Version is not null)
        {
            events[0] = events[0] with { Text = Version };
        }

        foreach (var parts in Added.Select(text => text.Split(' ', 3)))
        {
            var last = events.LastOrDefault();
            events.Add(new StoredMockEvent(
                (last?.Number ?? 0) + 1,
                last?.At.AddMinutes(1) ?? new DateTimeOffset(2026, 3, 2, 9, 0, 0, TimeSpan.Zero),
                Enum.Parse<MockRole>(parts[0]),
                Enum.Parse<MockEventKind>(parts[1]),
                parts.ElementAtOrDefault(2) ?? ""));
        }

        return session with { Events = [.. events] };
    }

    private static string[] ReadLines(string file) => System.IO.File.ReadAllLines(
        Path.Combine(Repository.Root, "tests", "Interview.Web.Tests", "Interviews", "Upgrades", file));

    internal sealed record StoredMock(
        InterviewLevel Level, StoredMockEvent[] Events, Dictionary<MockDocument, DocumentText> Papers);
}
