using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Web.Hiring.Sets;

/// <summary>Display names for the question kinds that a draw can be limited to.</summary>
internal static class DrawKindLabels
{
    /// <summary>Lists all kinds in the bank by name.</summary>
    public static ImmutableArray<(string Kind, string Name)> List(QuestionBank bank) =>
    [
        .. bank.Questions
            .DistinctBy(question => question.Kind, StringComparer.Ordinal)
            .Select(question => (question.Kind, Name: QuestionKinds.Get(question).Label))
            .OrderBy(entry => entry.Name, StringComparer.Ordinal),
    ];

    /// <summary>The name of a kind.</summary>
    public static string GetLabel(QuestionBank bank, string kind) =>
        bank.Questions.FirstOrDefault(question => question.Kind == kind) is { } question
            ? QuestionKinds.Get(question).Label
            : kind;
}
