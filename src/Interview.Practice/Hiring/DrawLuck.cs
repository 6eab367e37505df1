using System.Runtime.InteropServices;

namespace Interview.Practice.Hiring;

/// <summary>Estimates how much easier each drawn question was than the others of its own draw.</summary>
/// <remarks>
/// Questions also differ by chance, so each difference is shrunk by how much they vary beyond that: see DerSimonian and
/// Laird, "Meta-analysis in clinical trials" (1986). That's judged for the whole test, because
/// <see cref="DrawBalancing"/> lets an easy question in one draw make up for a hard one in another.
/// </remarks>
public sealed class DrawLuck
{
    /// <summary>With fewer candidates, adjusting doesn't bring simulated scores closer to the truth.</summary>
    internal const int MinCandidates = 20;

    /// <summary>The part of the variation that's put down to chance, in standard deviations above its mean.</summary>
    private const double ChanceMargin = 2;

    private readonly Dictionary<(int Draw, string Question), double> _ease = [];

    /// <summary>Estimates the ease from a test's graded attempts.</summary>
    /// <param name="candidates">Each candidate's answers to drawn questions.</param>
    public DrawLuck(IReadOnlyCollection<IReadOnlyList<DrawnAnswer>> candidates)
    {
        if (candidates.Count < MinCandidates)
        {
            return;
        }

        var draws = candidates.SelectMany(answers => answers)
            .GroupBy(answer => answer.Draw, (draw, answers) => Summarize(draw, [.. answers]))
            .Where(draw => draw.Questions.Count > 1 && draw.Variance > 0)
            .ToList();
        var easeVariance = EstimateEaseVariance(draws);
        foreach (var draw in draws)
        {
            var shrunk = draw.Questions.ConvertAll(question => question with
            {
                Lead = question.Lead * easeVariance / (easeVariance + (draw.Variance / question.Answers)),
            });

            // Whatever some candidates gain in a draw, the others lose.
            var average = shrunk.Sum(question => question.Lead * question.Answers) / draw.Answers;
            foreach (var question in shrunk)
            {
                _ease[(draw.Number, question.Id)] = question.Lead - average;
            }
        }
    }

    /// <summary>Returns the points to add for harder questions, or to subtract for easier ones.</summary>
    public double ComputeAdjustment(IEnumerable<DrawnAnswer> answers) =>
        answers.Sum(answer => -answer.Points * _ease.GetValueOrDefault((answer.Draw, answer.Question)));

    private static DrawSummary Summarize(int number, List<DrawnAnswer> answers)
    {
        var mean = answers.Average(answer => answer.Score);
        var squares = answers.Sum(answer => Math.Pow(answer.Score - mean, 2));
        var questions = answers.GroupBy(answer => answer.Question, answer => answer.Score, StringComparer.Ordinal)
            .Select(scores => new QuestionSummary(scores.Key, scores.Count(), scores.Average() - mean));

        // Rounding keeps equal scores from showing a variance.
        var variance = Math.Round(squares / Math.Max(1, answers.Count - 1), digits: 12);
        return new DrawSummary(number, answers.Count, variance, [.. questions]);
    }

    /// <summary>Returns how much a draw's questions truly vary in ease, or 0 if chance could explain it all.</summary>
    private static double EstimateEaseVariance(List<DrawSummary> draws)
    {
        var chiSquare = 0.0;
        var degreesOfFreedom = 0;
        var weight = 0.0;
        foreach (var (_, answers, variance, questions) in draws)
        {
            chiSquare += questions.Sum(question => question.Answers * Math.Pow(question.Lead, 2)) / variance;
            degreesOfFreedom += questions.Count - 1;
            weight += (answers - (questions.Sum(question => Math.Pow(question.Answers, 2)) / answers)) / variance;
        }

        var excess = chiSquare - degreesOfFreedom - (ChanceMargin * Math.Sqrt(2 * degreesOfFreedom));
        return excess > 0 ? excess / weight : 0;
    }

    private sealed record DrawSummary(int Number, int Answers, double Variance, List<QuestionSummary> Questions);

    /// <summary>The answers to one question of a draw.</summary>
    /// <param name="Lead">Its mean score, minus that of its draw.</param>
    private sealed record QuestionSummary(string Id, int Answers, double Lead);
}

/// <summary>A candidate's answer to a question from a random draw.</summary>
/// <param name="Draw">The draw's row in the set.</param>
/// <param name="Points">What the question is worth.</param>
/// <param name="Score">The share of those points that the answer earned, from 0 to 1.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct DrawnAnswer(int Draw, string Question, double Points, double Score);
