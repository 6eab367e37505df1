using System.Globalization;
using Interview.Practice.Hiring;

namespace Interview.Web.UnitTests.Hiring.Reports;

/// <summary>The benchmarks page has this output. Errors are root mean squares, in points.</summary>
[Trait("Category", "Slow"), Trait("Category", "CI")]
public sealed class DrawLuckTests(ITestOutputHelper output)
{
    private const int CandidatesPerCase = 3000;

    public static MatrixTheoryData<string, int> Cohorts { get; } = new(
        ["backend.md", "senior.md", "staff.md", "public/backend.md", "public/senior.md", "public/staff.md"],
        [5, 30, 200]);

    [Theory, MemberData(nameof(Cohorts))]
    public void Adjustments_average_zero_and_bring_scores_closer_to_the_truth_or_are_not_made(string file, int people)
    {
        var draws = SimulatedCohort.ReadDraws(file);

        var equal = Simulate(draws, people, spread: 0);
        var similar = Simulate(draws, people, spread: 0.4);
        var uneven = Simulate(draws, people, spread: 1);

        output.WriteLine($"{file}, {people} people:\n{equal}\n{similar}\n{uneven}");
        Assert.All([equal, similar, uneven], result => Assert.Equal(0, result.LargestMeanAdjustment, 1e-9));
        Assert.All([equal, similar, uneven], result => Assert.InRange(result.ErrorAfter, 0, result.ErrorBefore + .005));
        Assert.Equal(0, equal.MentionedShare, .001);
        if (people < DrawLuck.MinCandidates)
        {
            Assert.Equal(uneven.ErrorBefore, uneven.ErrorAfter);
        }
        else
        {
            // Pulling every score toward the mean would also lower the error, but wouldn't remove any luck.
            Assert.True(uneven.ErrorAfter < uneven.ErrorBefore && uneven.LuckAfter < uneven.LuckBefore);
        }
    }

    private static Result Simulate(List<SimulatedCohort.Draw> draws, int people, double spread)
    {
        var random = new Random(people);
        var all = new List<(SimulatedCohort.Candidate Candidate, double Adjustment)>();
        var largestMean = 0.0;
        while (all.Count < CandidatesPerCase)
        {
            var cohort = new SimulatedCohort(draws, spread, random);
            var candidates = Enumerable.Range(0, people).Select(_ => cohort.AddCandidate()).ToList();
            var luck = new DrawLuck(candidates.ConvertAll(candidate => candidate.Answers));
            var adjustments = candidates.ConvertAll(candidate => luck.ComputeAdjustment(candidate.Answers));
            largestMean = Math.Max(largestMean, Math.Abs(adjustments.Average()));
            all.AddRange(candidates.Zip(adjustments));
        }

        return new Result(
            spread,
            largestMean,
            RootMeanSquare(all.Select(one => one.Candidate.Points - one.Candidate.Truth)),
            RootMeanSquare(all.Select(one => one.Candidate.Points + one.Adjustment - one.Candidate.Truth)),
            RootMeanSquare(all.Select(one => one.Candidate.Luck)),
            RootMeanSquare(all.Select(one => one.Candidate.Luck + one.Adjustment)),
            all.Average(one => Math.Abs(one.Adjustment) >= 0.5 ? 1.0 : 0));
    }

    private static double RootMeanSquare(IEnumerable<double> values) => Math.Sqrt(values.Average(x => x * x));

    /// <summary>The figures of many cohorts.</summary>
    /// <param name="MentionedShare">The share of candidates whose row mentions their adjustment.</param>
    private sealed record Result(
        double Spread,
        double LargestMeanAdjustment,
        double ErrorBefore,
        double ErrorAfter,
        double LuckBefore,
        double LuckAfter,
        double MentionedShare)
    {
        public override string ToString() => string.Create(
            CultureInfo.InvariantCulture,
            $"spread {Spread}: error {ErrorBefore:F3} to {ErrorAfter:F3}, luck {LuckBefore:F2} to {LuckAfter:F2}, "
            + $"mentioned {MentionedShare:P1}");
    }
}
