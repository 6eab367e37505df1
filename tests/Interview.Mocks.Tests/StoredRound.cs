using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Mocks.Rounds;
using Interview.Mocks.Verdicts;

namespace Interview.Mocks.Tests;

/// <summary>A round on the URL shortener, as an earlier release stored and graded it. The files never change.</summary>
internal sealed record StoredRound(
    InterviewLevel Level,
    Dictionary<string, double> Marks,
    TestedAnswer[] Tests,
    MockEvent[] Events,
    Dictionary<MockDocument, DocumentText> Papers)
{
    private static readonly JsonSerializerOptions Json = new() { Converters = { new JsonStringEnumConverter() } };
    private static readonly string[] Format6 = PlayedRound.ReadLines("format-6-rounds.txt");

    /// <summary>The mock and its script in data format 6.</summary>
    public static string Snapshot => Format6[0];

    /// <summary>A weak mid-level candidate's whole round, with their review.</summary>
    public static StoredRound Reviewed => Parse(Format6[1]);

    public static StoredRound Unreviewed =>
        Reviewed with { Events = [.. Reviewed.Events.TakeWhile(stored => stored.Kind != MockEventKind.Reviewed)] };

    /// <summary>A round in its design stage, after 90 seconds.</summary>
    public static StoredRound UnderWay => Parse(Format6[2]);

    /// <summary>An assistant's round, after one wrong prediction and one right fix.</summary>
    public static StoredRound WithAssistant => Parse(Format6[3]);

    public static StoredRound Parse(string line) => JsonSerializer.Deserialize<StoredRound>(line, Json)!;

    public PlayedRound Resume()
    {
        var played = new PlayedRound(level: Level) { Now = Events[^1].At - PlayedRound.Start };
        played.Session = played.Session with { Events = [.. Events], Snapshot = Snapshot };
        foreach (var (paper, document) in Papers)
        {
            played.Write(paper, document.Text);
        }

        return played;
    }
}
