using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Mocks.Verdicts;
using Interview.Practice;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Reports;

/// <summary>The results of a mock interview, by stage.</summary>
/// <param name="Mock">The mock as it was in that session.</param>
/// <param name="Session">The session, with only the details that the viewer may see.</param>
/// <param name="Taken">How long it took, without pauses.</param>
/// <param name="Stages">Its stages in order.</param>
/// <param name="Papers">The notes, estimates, and drawings that the viewer may see.</param>
public sealed record MockReport(
    MockInterview Mock,
    MockSession Session,
    TimeSpan Taken,
    ImmutableArray<ReportedStage> Stages,
    IReadOnlyDictionary<MockDocument, DocumentText> Papers)
{
    public MockState MockState { get; init; } = null!;

    public ReviewLog Log => field ??= new(Session.Events);

    /// <summary>Whether the bank still has the mock, so that the report can link to it.</summary>
    public bool IsInBank { get; init; }

    /// <summary>The mock's page, or the list of mocks if it's gone.</summary>
    public string MockUrl => IsInBank ? $"/mock/{Mock.Slug}" : "/mock";

    /// <summary>The number of rubric points that were graded, and how many were met.</summary>
    public Tally Graded =>
        MockGrades.Sum(Stages.SelectMany(stage => stage.Points).Select(point => point.EffectiveGrade));

    /// <inheritdoc cref="MockGrades.IsSelfAssessed"/>
    public bool IsSelfAssessed { get; init; }

    /// <summary>How many points the rubric has.</summary>
    public int PointCount => Stages.Sum(stage => stage.Points.Length);

    /// <summary>The interview's start time, or its creation time if it hasn't started.</summary>
    public DateTimeOffset StartedAt => Session.Events.OfType<MockStarted>().FirstOrDefault()?.At ?? Session.CreatedAt;

    /// <summary>A document's text, or an empty string if it has none.</summary>
    public string GetDocumentText(MockDocument kind) => Papers.GetValueOrDefault(kind)?.Text ?? "";
}
