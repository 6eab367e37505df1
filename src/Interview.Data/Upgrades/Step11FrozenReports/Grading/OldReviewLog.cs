using System.Collections.Immutable;
using Interview.Mocks.Sessions;
using Interview.Mocks.Verdicts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>The review events of a solo mock: deep dive picks, corrections, a model's review, and results.</summary>
/// <remarks>
/// Each is a <see cref="MockEventKind.Reviewed"/> event with a tag, a space, and JSON. The latest wins.
/// </remarks>
internal sealed class OldReviewLog(IEnumerable<StoredMockEvent> events)
{
    private const string PickTag = "pick";
    private const string CorrectionTag = "correction";
    public const string ModelTag = "model";
    public const string ResultTag = "result";
    private const string VerdictTag = "verdict";

    private readonly ILookup<string, StoredMockEvent> _eventsByTag = events
        .Where(mockEvent => mockEvent.Kind == MockEventKind.Reviewed)
        .ToLookup(mockEvent => mockEvent.Text.Split(' ', 2)[0], StringComparer.Ordinal);

    /// <summary>The model's review, or null if it hasn't responded.</summary>
    public ModelReview? Model => field ??= ReadAll<ModelReview>(ModelTag).LastOrDefault();

    /// <summary>The verdict after the last change. Null before the first, and up to data format 4.</summary>
    public MockVerdict? Verdict => field ??= ReadAll<MockVerdict>(VerdictTag).LastOrDefault();

    /// <summary>The verdict's summary after the last change; null before the first one.</summary>
    public OldResult? Result => field ??= ReadAll<OldResult>(ResultTag).LastOrDefault();

    private IReadOnlyList<GradeCorrection> Corrections => field ??= [.. ReadAll<GradeCorrection>(CorrectionTag)];

    public DivePick? FindPick(int dive) => ReadAll<DivePick>(PickTag).LastOrDefault(pick => pick.Dive == dive);

    /// <summary>The candidate's correction to a point or flag, or null if it's unchanged.</summary>
    public GradeCorrection? FindCorrection(string id)
    {
        var latest = Corrections.LastOrDefault(correction => correction.Id == id);
        return latest is { IsUndone: false } ? latest : null;
    }

    private IEnumerable<T> ReadAll<T>(string tag) =>
        _eventsByTag[tag].Select(mockEvent => EventJson.Read<T>(mockEvent.Text[tag.Length..]));
}

/// <summary>The model answers that the candidate covered in a deep dive.</summary>
/// <param name="Dive">The dive's index in its stage.</param>
/// <param name="Level">See <see cref="GradedDive.Pick"/>.</param>
internal sealed record DivePick(int Dive, int Level)
{
    /// <summary>See <see cref="GradedDive.Picks"/>.</summary>
    public ImmutableArray<int> Levels { get; init; } = [];

    /// <summary>The quote behind a model's pick, if any.</summary>
    public GradeEvidence? Proof { get; init; }
}

/// <summary>The candidate's confirmation or rejection of a point or flag.</summary>
/// <param name="Id">The place of the point, or the id of the flag.</param>
/// <param name="Claim">The words that they confirmed, or null for a rejection.</param>
/// <param name="IsUndone">Whether this entry undoes an earlier correction.</param>
internal sealed record GradeCorrection(string Id, GradeEvidence? Claim, bool IsUndone = false);

/// <summary>
/// A model's findings about a session. Its quotes are verified, unless it conducted the session itself.
/// </summary>
/// <param name="Marks">The evidence, keyed by rubric point position or red flag ID.</param>
/// <param name="Dives">The level that the model suggests for each deep dive.</param>
/// <param name="Best">The strongest thing that the candidate said, in reviews from earlier releases.</param>
/// <param name="Next">The one thing to work on, in reviews from earlier releases.</param>
internal sealed record ModelReview(
    ImmutableDictionary<string, GradeEvidence> Marks, ImmutableArray<DivePick> Dives, GradeEvidence? Best, string Next)
{
    /// <summary>The model's comments. Nothing in them is verified.</summary>
    public ImmutableArray<string> Critique { get; init; } = [];

    /// <summary>The level at which the model would hire the candidate, in its own words. May be empty.</summary>
    public string Opinion { get; init; } = "";

    /// <summary>The whole reply, if it was pasted.</summary>
    public string Text { get; init; } = "";

    /// <summary>Whether the reply had no marks in a form that could be read.</summary>
    public bool IsTextOnly { get; init; }
}

/// <summary>What a report needs of a stored <see cref="MockResult"/>.</summary>
/// <param name="Headline">The hiring decision, if any.</param>
internal sealed record OldResult(string? Headline, ImmutableArray<MockNextStep> Next);
