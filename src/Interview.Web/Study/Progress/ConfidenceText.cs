using Interview.Playback.Formatting;
using Interview.Practice;
using Interview.Practice.Scoring;

namespace Interview.Web.Study.Progress;

/// <summary>Says whether a learner's high confidence is reliable.</summary>
internal static class ConfidenceText
{
    /// <summary>With fewer answers, a verdict would be noise.</summary>
    private const int MinAnswers = 10;

    /// <summary>Describes the answers that they were very sure of.</summary>
    public static string Describe(Score verySure)
    {
        if (verySure.Total < MinAnswers)
        {
            return $"You were very sure of only {Numbers.Pluralize(verySure.Total, "answer")} so far.";
        }

        var opening = $"Of {Numbers.FormatCount(verySure.Total)} answers you were very sure of,";
        var share = (double)verySure.Correct / verySure.Total;
        if (CalibrationLevel.Of(Confidence.High, verySure.Total, share).Verdict == CalibrationVerdict.Calibrated)
        {
            return $"{opening} {Numbers.FormatCount(verySure.Correct)} were correct. You can rely on it.";
        }

        var wrong = Numbers.FormatCount(verySure.Total - verySure.Correct);
        return $"{opening} you missed {wrong}. In the interview, say how you'd check.";
    }
}
