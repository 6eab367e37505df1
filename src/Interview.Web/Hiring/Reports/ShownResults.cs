using System.Globalization;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Rounds;

namespace Interview.Web.Hiring.Reports;

/// <summary>
/// A hidden field with the scores and decisions that a form showed. Either can change while the page is open.
/// </summary>
internal static class ShownResults
{
    public const string FieldName = "shown";

    public static string Serialize(IEnumerable<RankedCandidate> results) => Serialize(results.Select(Describe));

    public static string Serialize(IEnumerable<CandidateRound> rounds) => Serialize(rounds.Select(Describe));

    /// <summary>Returns an error message if a new decision is based on outdated results; otherwise, null.</summary>
    /// <param name="posted">The field's value. Forms from earlier releases don't have it.</param>
    public static string? FindChange(string? posted, IEnumerable<CandidateRound> rounds, Decision decision) =>
        FindChange(posted, rounds.Select(Describe), decision);

    public static string? FindChange(string? posted, IEnumerable<RankedCandidate> results, Decision decision) =>
        FindChange(posted, results.Select(Describe), decision);

    private static string Serialize(IEnumerable<Shown> results) =>
        string.Join(' ', results.Select(result => $"{result.Id:n}:{result.Score} {result.Id:n}:{result.Decision}"));

    private static string? FindChange(string? posted, IEnumerable<Shown> results, Decision decision)
    {
        if (string.IsNullOrEmpty(posted))
        {
            return null;
        }

        var shown = posted.Split(' ').ToHashSet(StringComparer.Ordinal);
        foreach (var result in results)
        {
            if (!shown.Contains($"{result.Id:n}:{result.Score}"))
            {
                return $"Not saved: {result.Name}'s score has changed. Review it, and decide again.";
            }

            // Submitting the same decision twice isn't a conflict.
            if (result.Decision != decision && !shown.Contains($"{result.Id:n}:{result.Decision}"))
            {
                return $"Not saved: {result.Name} has a newer decision. Review it, and decide again.";
            }
        }

        return null;
    }

    /// <summary>A member who still has to grade the candidate must not find the decision in the page.</summary>
    private static Shown Describe(RankedCandidate result) => new(
        result.Id, result.GetDisplayName(), Format(result.Points), result.IsForReader ? null : result.Decision);

    private static Shown Describe(CandidateRound round) => round switch
    {
        TestRound test => Describe(test.Result),
        InterviewRound { Interview: var live } =>
            new(round.Id, round.Name, $"{Format(live.AverageRecommendation)}/{Format(live.Share)}", live.Decision),
        _ => new(round.Id, round.Name, Score: "", Decision: null),
    };

    private static string Format(double? score) => string.Create(CultureInfo.InvariantCulture, $"{score:0.##}");

    private sealed record Shown(Guid Id, string Name, string Score, Decision? Decision);
}
