using Interview.Mocks.Sessions;
using Interview.Practice;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Reports;

/// <summary>The rubric grades of a mock interview, with each participant's latest grade for each point.</summary>
/// <remarks>The score is the interviewer's. The candidate's grades count only if the interviewer gave none.</remarks>
public sealed class MockGrades
{
    /// <summary>The grade value for a point that the candidate covered.</summary>
    public const string Met = "met";

    /// <summary>The grade value for a point that the candidate didn't cover.</summary>
    public const string Missed = "missed";

    /// <summary>The value that clears a grade.</summary>
    public const string Ungraded = "open";

    private readonly Dictionary<(MockRole By, MockPlace Point), (bool? IsMet, string Evidence)> _latest = [];
    private bool _isFinishedWithFriend;
    private bool _isFrozen;

    private MockGrades()
    {
    }

    /// <summary>The grade of a point that no one graded: missed, or null if such a point doesn't count.</summary>
    /// <remarks>
    /// A friend checks off only the points that they hear. If no one graded anything, the session has no score.
    /// </remarks>
    public bool? DefaultGrade =>
        _isFinishedWithFriend && _latest.Values.Any(grade => grade.IsMet is not null) ? false : null;

    /// <summary>Whether the candidate's own grades make up the whole score.</summary>
    public bool IsSelfAssessed => HasGraded(MockRole.Candidate) && !HasGraded(MockRole.Interviewer);

    /// <summary>Whether the score mixes both participants' grades, which only a frozen report's score can.</summary>
    public bool IsPartlySelfAssessed => _isFrozen
        && !IsSelfAssessed
        && _latest.Keys.Any(key => GetGrade(MockRole.Interviewer, key.Point) is null
            && GetGrade(MockRole.Candidate, key.Point) is not null);

    /// <summary>Reads the grades that make up an interview's score.</summary>
    public static MockGrades Of(MockSession session)
    {
        var grades = Of(session.Events);
        grades._isFinishedWithFriend = session is { IsWithFriend: true, IsEnded: true };
        return grades;
    }

    /// <summary>Reads the grades that make up a listed interview's score.</summary>
    public static MockGrades Of(MockSummary summary, IEnumerable<MockEvent> events)
    {
        var grades = Of(events);
        grades._isFinishedWithFriend = summary is { IsGradedWithFriend: true, IsEnded: true };
        grades._isFrozen = summary.IsFrozen;
        return grades;
    }

    /// <summary>Reads the grades from an interview's events, as they were given.</summary>
    public static MockGrades Of(IEnumerable<MockEvent> events)
    {
        var givenGrades = new MockGrades();
        foreach (var grade in events.OfType<PointGraded>())
        {
            givenGrades._latest[(grade.By, grade.Place)] = (grade.IsMet, grade.Evidence);
        }

        return givenGrades;
    }

    /// <summary>Whether a string is a valid grade.</summary>
    public static bool IsValidGrade(string word) => word is Met or Missed or Ungraded;

    /// <summary>Whether a form's grade says that the point was met, or null if it clears the grade.</summary>
    public static bool? ParseGrade(string? word) => word switch { Met => true, Missed => false, _ => null };

    /// <summary>Whether a participant graded a point as met, or null if they didn't grade it.</summary>
    public bool? GetGrade(MockRole role, MockPlace point) => _latest.GetValueOrDefault((role, point)).IsMet;

    /// <summary>The candidate's quote that supports a grade. Empty if the grade cites none.</summary>
    public string GetEvidence(MockRole role, MockPlace point) =>
        _latest.GetValueOrDefault((role, point)).Evidence ?? "";

    /// <summary>Counts a mock interview's graded points, and how many of them were met.</summary>
    /// <param name="only">The index of the stage to count, or null for all stages.</param>
    public Tally ComputeScore(MockInterview mock, int? only = null) => Sum(
        from stage in mock.Stages.Index()
        where only is null || stage.Index == only
        from number in Enumerable.Range(0, stage.Item.Rubric.Length)
        select GetEffectiveGrade(new MockPlace(stage.Index, number)));

    /// <summary>Returns the grade that counts toward the score, or null if the point doesn't count.</summary>
    public bool? GetEffectiveGrade(MockPlace point)
    {
        var ownGrade = IsSelfAssessed || _isFrozen ? GetGrade(MockRole.Candidate, point) : null;
        return GetGrade(MockRole.Interviewer, point) ?? ownGrade ?? DefaultGrade;
    }

    /// <summary>Totals the grades, ignoring ungraded points.</summary>
    internal static Tally Sum(IEnumerable<bool?> givenGrades) =>
        Tally.Of(givenGrades.OfType<bool>().Select(isMet => isMet ? 1.0 : 0.0));

    private bool HasGraded(MockRole role) =>
        _latest.Any(grade => grade.Key.By == role && grade.Value.IsMet is not null);
}
