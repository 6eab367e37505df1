using Interview.Data.Hiring.Reports;
using Interview.Playback.Formatting;
using Interview.Practice.Statistics;
using Interview.Questions;
using Interview.Questions.Kinds.Open;

namespace Interview.Web.Library.Questions;

/// <summary>A quiz question with statistics about its answers.</summary>
/// <param name="Statistics">The statistics for everyone who finished the quiz.</param>
/// <param name="Flags">Judges the statistics, allowing for the number of questions in the quiz.</param>
internal sealed record QuizItemAnalysis(Question Question, ItemStatistics Statistics, ItemFlags Flags)
{
    /// <summary>The expected score from guessing, in percent, or null if guessing doesn't help.</summary>
    public double? Guess { get; } = 100 * GuessScore.Compute(Question);

    /// <summary>Why the question needs review, or null if chance can explain its figures.</summary>
    public string? ReviewReason => Flags.Find(Statistics, Guess / 100) switch
    {
        ItemFlag.TooEasy => "Almost everyone answers correctly",
        ItemFlag.NegativeDiscrimination => "Check the key: strong candidates miss it",
        ItemFlag.BelowGuessing => "No better than guessing",
        ItemFlag.LowDiscrimination => "Doesn't tell strong from weak",
        _ => null,
    };

    /// <summary>The average score as display text. Small samples aren't shown as a percentage.</summary>
    public string AverageText
    {
        get
        {
            if (Statistics.Facility is not { } facility)
            {
                return "–";
            }

            var count = Statistics.Count;
            if (count >= ItemStatistics.MinForDiscrimination)
            {
                return FormatPercent(facility);
            }

            if (Question is OpenQuestion open && open.Rubric.Length > 0)
            {
                var pointsPerAnswer = open.Rubric.Length;
                var earnedPoints = facility * count * pointsPerAnswer / 100;
                return $"{Numbers.Format(earnedPoints, "0.#")} of {count * pointsPerAnswer} points";
            }

            return $"{Numbers.Format(facility * count / 100)} of {count}";
        }
    }

    public static QuizItemAnalysis Of(ItemReport report) => new(report.Question, report.Statistics, report.Flags);

    /// <summary>Formats a percentage, or a dash if there is none.</summary>
    public static string FormatPercent(double? value) => value is { } known ? $"{Numbers.Format(known, "0;−0")}%" : "–";
}
