using Interview.Data.Teams.Sets;
using Interview.Questions;

namespace Interview.Web.Hiring.Sets;

/// <summary>A one-line summary of a question set.</summary>
internal static class SetSummaryText
{
    public static string Describe(SetDefinition set, SetCheck check)
    {
        var size = $"{PluralText.Format(set.Questions, "question")}, {PluralText.FormatMinutes(set.Minutes)}.";
        return $"{size} {DescribeCheck(check)}";
    }

    private static string DescribeCheck(SetCheck check) => check switch
    {
        { Faults.Length: 1 } => "1 thing to fix before you can publish.",
        { Faults.Length: > 1 } => $"{check.Faults.Length} things to fix before you can publish.",
        { PublicQuestions: 0 } when HasReserved(check) => "The answers aren't in this site's search or practice.",
        { PublicQuestions: 0 } => "None of the answers are public.",
        { HasMixedDraws: true } => $"Candidates can look up as many as {check.PublicQuestions} on this site.",
        { PublicQuestions: 1 } => "The answer to 1 of them is public on this site.",
        _ => $"The answers to {check.PublicQuestions} of them are public on this site.",
    };

    private static bool HasReserved(SetCheck check) =>
        check.PossibleQuestions.Any(question => QuestionIds.IsReserved(question.Id));
}
