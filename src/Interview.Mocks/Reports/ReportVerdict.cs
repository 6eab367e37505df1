using Interview.Mocks.Sessions;
using Interview.Playback.Formatting;
using Interview.Practice;

namespace Interview.Mocks.Reports;

/// <summary>A summary of a mock interview, based only on its grades.</summary>
/// <param name="Headline">The score.</param>
/// <param name="Basis">A description of the strongest and weakest stages and any ungraded points. May be empty.</param>
public sealed record ReportVerdict(string Headline, string Basis)
{
    /// <summary>If more stages than this are tied, none stands out.</summary>
    private const int MaxNamedStages = 2;

    /// <summary>Summarizes an interview's grades.</summary>
    public static ReportVerdict Compute(MockReport report)
    {
        var graded = report.Graded;
        var ungraded = report.PointCount - graded.Count;
        if (graded.Count == 0)
        {
            return new ReportVerdict("Not graded yet", "");
        }

        var unit = ungraded == 0 ? "points" : "graded points";
        var headline = $"{FormatScore(graded)} {unit}{(report.IsSelfAssessed ? ", self-assessed" : "")}";
        var ungradedNote = ungraded switch
        {
            0 => DescribeUnchecked(report),
            _ when HasUncountedGrades(report) => $"The interviewer hasn't graded {ungraded} of the points.",
            1 => "1 point isn't graded yet.",
            _ => $"{ungraded} points aren't graded yet.",
        };
        return new ReportVerdict(headline, $"{DescribeBestAndWorst(report)} {ungradedNote}".Trim());
    }

    /// <summary>A score in words, such as <c>2 of 3</c>.</summary>
    public static string FormatScore(Tally graded) => $"{ScoreFormatter.Format(graded.Sum)} of {graded.Count}";

    /// <summary>Determines whether only the candidate graded a point, so that it isn't part of the score.</summary>
    private static bool HasUncountedGrades(MockReport report) => report.Stages.SelectMany(stage => stage.Points)
        .Any(point => point.EffectiveGrade is null && point.GetGrade(MockRole.Candidate) is not null);

    private static string DescribeUnchecked(MockReport report) =>
        report.Stages.SelectMany(stage => stage.Points).Count(point => point.IsMissedByDefault) switch
        {
            0 => "",
            1 => "1 unchecked point counts as missed.",
            var count => $"{count} unchecked points count as missed.",
        };

    /// <summary>Compares the fully graded stages.</summary>
    private static string DescribeBestAndWorst(MockReport report)
    {
        var fullyGraded = report.Stages.Where(stage => stage.Graded.Count == stage.Points.Length).ToList();
        var shares = fullyGraded.ConvertAll(stage => stage.Graded.Share ?? 0);
        if (shares.Count < 2 || shares.Max() <= shares.Min())
        {
            return "";
        }

        return $"{DescribeStages("Strongest", shares.Max())} {DescribeStages("Weakest", shares.Min())}".Trim();

        string DescribeStages(string word, double share)
        {
            var names = fullyGraded.Where(stage => stage.Graded.Share == share)
                .Select(stage => $"{stage.Stage.Title} ({FormatScore(stage.Graded)})")
                .ToList();
            return names.Count <= MaxNamedStages ? $"{word}: {string.Join(" and ", names)}." : "";
        }
    }
}
