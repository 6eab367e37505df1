using System.Collections.Immutable;
using Interview.Practice.Scoring;

namespace Interview.Web.Study.Progress;

/// <summary>One of the totals on Progress. Every row belongs to exactly one.</summary>
/// <param name="Slug">Its name in the URL.</param>
/// <param name="Verb">What its rows are counted as, such as <c>solved</c>. Null if their scores are added up.</param>
internal sealed record ScoreGroup(string Slug, string Label, string? Verb, ImmutableArray<ScoreKind> Kinds)
{
    public static ImmutableArray<ScoreGroup> All { get; } =
    [
        new("tests", "Quizzes, exams, mocks", "finished", [ScoreKind.Quiz, ScoreKind.Exam, ScoreKind.Mock]),
        new("questions", "Other questions", Verb: null, [ScoreKind.Questions]),
        new("explain", "Decisions that worked", Verb: null, [ScoreKind.Explain]),
        new("challenges", "Scenarios", "solved", [ScoreKind.Challenge]),
        new("code", "Exercises", "solved", [ScoreKind.Code]),
    ];

    public static ScoreGroup? Find(string? slug) => All.FirstOrDefault(group => group.Slug == slug);

    /// <summary>Counts the finished rows. A scenario counts once, however many of its goals were reached.</summary>
    public static int Count(IEnumerable<ScoreRow> rows)
    {
        var isGoal = rows.Where(row => row is { IsOnlyListed: false, IsUnfinished: false })
            .ToLookup(row => row.Kind == ScoreKind.Challenge);
        var scenarios = isGoal[true].Select(row => row.Id.Split('/')[1]).Distinct(StringComparer.Ordinal);
        return isGoal[false].Count() + scenarios.Count();
    }

    /// <summary>Adds up the scores of some of its rows.</summary>
    public static Score Sum(IReadOnlyList<ScoreRow> rows) =>
        rows is [{ Kind: ScoreKind.Explain }, ..]
            ? ScoreRow.SumTakes(rows).Score
            : Score.Sum(rows.Select(row => row.Score));

    public bool Contains(ScoreRow row) => Kinds.Contains(row.Kind);
}
