using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Leaks;
using Interview.Data.Hiring.Reports;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Open;

namespace Interview.Web.Hiring.Sets.Statistics;

/// <summary>How candidates did on the questions of one of a set's tests.</summary>
public sealed class SetResults
{
    /// <summary>The tests to choose from, newest first.</summary>
    public ImmutableArray<Assessment> Tests { get; init; } = [];

    /// <summary>The selected test, or null if the set has none.</summary>
    public Assessment? Test { get; init; }

    public ImmutableArray<ItemReport> Reports { get; init; } = [];

    /// <summary>The exposure of each question that the team has asked, by ID.</summary>
    public IReadOnlyDictionary<string, Exposure> Exposures { get; init; } = ImmutableDictionary<string, Exposure>.Empty;

    internal Exposure? FindExposure(ItemReport report) => Exposures.GetValueOrDefault(report.Question.Id);

    /// <summary>A few words for the question's row, such as "Weak signal", or null.</summary>
    internal string? FindWarning(ItemReport report) =>
        FindSignal(report) is { IsGood: false } found ? found.Label : null;

    internal QuestionSignal? FindSignal(ItemReport report) => QuestionSignal.Find(report, FindExposure(report));

    /// <summary>Returns the answer by which a test was scored, if the question now has another.</summary>
    internal static string? FindEarlierKey(ItemReport report, SetPartLabels labels)
    {
        var graded = report.Question;
        if (graded is OpenQuestion or CodeQuestion || report.Correction is { ChangesText: false })
        {
            return null;
        }

        if (labels.FindQuestion(graded.Id) is not { Family: null } current || current.Kind != graded.Kind)
        {
            return null;
        }

        return current.RightAnswer.Plain == graded.RightAnswer.Plain ? null : graded.RightAnswer.Plain;
    }
}
