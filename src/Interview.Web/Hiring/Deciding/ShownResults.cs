using System.Globalization;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Rounds;

namespace Interview.Web.Hiring.Deciding;

/// <summary>The scores and decisions that a member saw. Either can change before they decide.</summary>
internal static class ShownResults
{
    public static string Serialize(IEnumerable<CandidateRound> rounds) =>
        string.Join(' ', rounds.Select(round => $"{FormatScore(round)} {FormatDecision(round)}"));

    /// <summary>Returns an error message if a new decision is based on outdated results; otherwise, null.</summary>
    /// <param name="serialized">What was shown, from <see cref="Serialize"/>.</param>
    public static string? FindChange(string serialized, IEnumerable<CandidateRound> rounds, Decision decision)
    {
        var shown = serialized.Split(' ').ToHashSet(StringComparer.Ordinal);
        foreach (var round in rounds)
        {
            if (!shown.Contains(FormatScore(round)))
            {
                return $"Not saved: {round.Name}'s score has changed. Review it, and decide again.";
            }

            // Submitting the same decision twice isn't a conflict.
            if (round.Decision != decision && !shown.Contains(FormatDecision(round)))
            {
                return $"Not saved: {round.Name} has a newer decision. Review it, and decide again.";
            }
        }

        return null;
    }

    private static string FormatScore(CandidateRound round)
    {
        // Any new or amended scorecard counts as a change.
        var score = round is InterviewRound live
            ? live.Interview.Scorecards.Sum(card => card.Version)
            : (round as TestRound)?.Result.Points ?? 0;
        return string.Create(CultureInfo.InvariantCulture, $"{round.Id:n}:{score:0.##}");
    }

    private static string FormatDecision(CandidateRound round) => $"{round.Id:n}:{round.Decision ?? Decision.Open}";
}
