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
        new("tests", "Quizzes, exams, mocks", "taken", [ScoreKind.Quiz, ScoreKind.Exam, ScoreKind.Mock]),
        new("questions", "Questions", Verb: null, [ScoreKind.Questions]),
        new("drills", "Drills", Verb: null, [ScoreKind.Drills]),
        new("challenges", "Scenarios", "solved", [ScoreKind.Challenge]),
        new("code", "Code", "solved", [ScoreKind.Code]),
    ];

    public static ScoreGroup? Find(string? slug) => All.FirstOrDefault(group => group.Slug == slug);

    public bool Contains(ScoreRow row) => Kinds.Contains(row.Kind);
}
