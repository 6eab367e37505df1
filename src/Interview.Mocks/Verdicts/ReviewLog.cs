using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Mocks.Rounds;

namespace Interview.Mocks.Verdicts;

/// <summary>What was noted after a round alone: picks, corrections, a model's review, and results.</summary>
/// <remarks>Each is a <see cref="MockEventKind.Reviewed"/> of a word, a space, and JSON. The latest counts.</remarks>
internal sealed class ReviewLog(IEnumerable<MockEvent> events)
{
    private const string PickTag = "pick";
    private const string CorrectionTag = "correction";
    private const string AskedTag = "asked";
    private const string ModelTag = "model";
    private const string ResultTag = "result";

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter() },
    };

    private readonly ILookup<string, MockEvent> _noted = events.Where(
        mockEvent => mockEvent.Kind == MockEventKind.Reviewed)
        .ToLookup(mockEvent => mockEvent.Text.Split(' ', 2)[0], StringComparer.Ordinal);

    /// <summary>How often a model was asked for its review.</summary>
    public int TimesAsked => _noted[AskedTag].Count();

    /// <summary>What the model found; null while it hasn't answered.</summary>
    public ModelReview? Model => field ??= ReadAll<ModelReview>(ModelTag).LastOrDefault();

    /// <summary>The verdict as it was after the last change; null before the first one.</summary>
    public RoundResult? Result => ReadAll<RoundResult>(ResultTag).LastOrDefault();

    /// <summary>When there first was a result.</summary>
    public DateTimeOffset? SettledAt => _noted[ResultTag].FirstOrDefault()?.At;

    private IReadOnlyList<GradeCorrection> Corrections => field ??= [.. ReadAll<GradeCorrection>(CorrectionTag)];

    public int? FindPick(int dive) => ReadAll<DivePick>(PickTag).LastOrDefault(pick => pick.Dive == dive)?.Level;

    /// <summary>The candidate's correction to a point or flag, or null if it's unchanged.</summary>
    public GradeCorrection? FindCorrection(string id) =>
        Corrections.LastOrDefault(gradeCorrection => gradeCorrection.Id == id) is { IsUndone: false } correction
            ? correction
            : null;

    public static NewMockEvent CreateEvent(DivePick pick) => CreateEvent(MockRole.Candidate, PickTag, pick);

    public static NewMockEvent CreateEvent(GradeCorrection correction) =>
        CreateEvent(MockRole.Candidate, CorrectionTag, correction);

    public static NewMockEvent CreateEvent(ModelReview review) => CreateEvent(MockRole.Interviewer, ModelTag, review);

    public static NewMockEvent CreateEvent(RoundResult result) => CreateEvent(MockRole.Interviewer, ResultTag, result);

    public static NewMockEvent CreateRequestEvent() => new(MockRole.Interviewer, MockEventKind.Reviewed, AskedTag);

    private static NewMockEvent CreateEvent<T>(MockRole by, string word, T what) =>
        new(by, MockEventKind.Reviewed, $"{word} {JsonSerializer.Serialize(what, Json)}");

    private IEnumerable<T> ReadAll<T>(string word) =>
        _noted[word].Select(mockEvent => JsonSerializer.Deserialize<T>(mockEvent.Text[word.Length..], Json)!);
}

/// <summary>The answer that is closest to what the candidate said in a deep dive.</summary>
/// <param name="Dive">The place of the dive in its stage.</param>
/// <param name="Level">See <see cref="GradedDive.Pick"/>.</param>
internal sealed record DivePick(int Dive, int Level);

/// <summary>The candidate's confirmation or rejection of a point or flag.</summary>
/// <param name="Id">The place of the point, or the id of the flag.</param>
/// <param name="Claim">The words that they confirmed, or null for a rejection.</param>
/// <param name="IsUndone">Whether this only takes their earlier correction back.</param>
internal sealed record GradeCorrection(string Id, GradeEvidence? Claim, bool IsUndone = false);

/// <summary>What a model has found in a round, as far as the candidate's words bear it out.</summary>
/// <param name="Marks">By the place of a point, or the id of a flag.</param>
/// <param name="Dives">What it would pick for the deep dives.</param>
/// <param name="Best">The strongest thing that the candidate said; may be null.</param>
/// <param name="Next">The one thing to work on; may be empty.</param>
internal sealed record ModelReview(
    ImmutableDictionary<string, GradeEvidence> Marks, ImmutableArray<DivePick> Dives, GradeEvidence? Best, string Next);
