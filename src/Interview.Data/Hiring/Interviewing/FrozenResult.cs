using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Mocks.Reports;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>What's stored for a frozen interview, as JSON.</summary>
public sealed record FrozenResult(FrozenReport Report)
{
    private static readonly JsonSerializerOptions Json = new() { Converters = { new JsonStringEnumConverter() } };

    /// <summary>Each stage's score, or none if the interview never ended.</summary>
    public ImmutableArray<FrozenStageScore> Stages { get; init; } = [];

    /// <summary>How well the candidate explained each test answer that they were asked about.</summary>
    public ImmutableArray<string> AnswerGrades { get; init; } = [];

    /// <summary>The interviewer's notes for the team; may be empty.</summary>
    public string Notes { get; init; } = "";

    /// <summary>The notes that only the interviewer sees; may be empty.</summary>
    public string PrivateNotes { get; init; } = "";

    /// <summary>The whiteboard as JSON, or empty.</summary>
    public string Drawing { get; init; } = "";

    /// <summary>A different whiteboard that was saved after the end, or empty.</summary>
    public string LateDrawing { get; init; } = "";

    /// <summary>The typed text that the candidate may see: their notes, and both people's messages.</summary>
    public ImmutableArray<FrozenLine> CandidateText { get; init; } = [];

    /// <summary>When it was scheduled to start, if it was.</summary>
    public DateTimeOffset? ScheduledFor { get; init; }

    /// <summary>The earlier versions of the candidate's documents, or null. The team never gets them.</summary>
    [JsonInclude]
    internal FrozenVersions? Versions { get; init; }

    internal static FrozenResult Deserialize(string json) => JsonSerializer.Deserialize<FrozenResult>(json, Json)!;

    internal string Serialize() => JsonSerializer.Serialize(this, Json);
}
