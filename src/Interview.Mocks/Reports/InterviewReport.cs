using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Mocks.Verdicts;
using Interview.Practice;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Reports;

/// <summary>How a mock interview went.</summary>
/// <param name="Mock">The mock as it was in that round.</param>
/// <param name="Session">How it was held, as the reader may see it.</param>
/// <param name="Taken">How long it took, without pauses.</param>
/// <param name="Stages">Its stages in order.</param>
/// <param name="Papers">What was written and drawn, as far as the reader may see it.</param>
public sealed record InterviewReport(
    MockInterview Mock,
    MockSession Session,
    TimeSpan Taken,
    ImmutableArray<ReportedStage> Stages,
    IReadOnlyDictionary<MockPaper, PaperText> Papers)
{
    /// <summary>What follows from the candidate's words; null where people mark the points instead.</summary>
    public RoundVerdict? Verdict { get; init; }

    internal Round Round { get; init; } = null!;

    /// <summary>Whether the bank still has the mock, so that the report can link to it.</summary>
    public bool IsInBank { get; init; }

    /// <summary>The mock's page, or the list of mocks if it's gone.</summary>
    public string MockUrl => IsInBank ? $"/mock/{Mock.Slug}" : "/mock";

    /// <summary>All that was said, in order.</summary>
    public ImmutableArray<ReviewTranscriptLine> Lines { get; init; } = [];

    /// <summary>The indexes of the parts of the mock's diagram that the candidate's drawing lacks.</summary>
    public ImmutableArray<int> MissingParts { get; init; } = [];

    /// <summary>A question that the drawing raises, and that wasn't asked; may be null.</summary>
    public string? BoardQuestion { get; init; }

    /// <summary>How many of the interviewer's turns a model led, and how many there were.</summary>
    public (int Count, int Of) LedByModel { get; init; }

    /// <summary>How many points are marked, and how many of them are met.</summary>
    public Tally Marked => MockGrades.Sum(Stages.SelectMany(stage => stage.Points).Select(point => point.Counted));

    /// <summary>How many points the rubric has.</summary>
    public int PointCount => Stages.Sum(stage => stage.Points.Length);

    /// <summary>When it began; when it was set up where it did not begin yet.</summary>
    public DateTimeOffset StartedAt =>
        Session.Events.FirstOrDefault(mockEvent => mockEvent.Kind == MockEventKind.Started)?.At ?? Session.CreatedAt;

    /// <summary>A document's text, or an empty string if it has none.</summary>
    public string GetDocumentText(MockPaper paper) => Papers.GetValueOrDefault(paper)?.Text ?? "";
}
