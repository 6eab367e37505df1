using Interview.Mocks.Sessions;
using Interview.Practice;
using Interview.Questions.Mocks;

namespace Interview.Mocks.Reports;

/// <summary>The rubric grades of a mock interview. Each participant's latest grade for a point counts.</summary>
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

    private MockGrades()
    {
    }

    /// <summary>The grade of a point that no one graded: missed, or null if such a point doesn't count.</summary>
    /// <remarks>
    /// A friend checks off only the points that they hear. If no one graded anything, the session has no score.
    /// </remarks>
    public bool? DefaultGrade =>
        _isFinishedWithFriend && _latest.Values.Any(grade => grade.IsMet is not null) ? false : null;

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
        return grades;
    }

    /// <summary>Reads the grades from an interview's events, as they were given.</summary>
    public static MockGrades Of(IEnumerable<MockEvent> events)
    {
        var givenGrades = new MockGrades();
        foreach (var givenGrade in events.Where(mockEvent => mockEvent.Kind == MockEventKind.Marked))
        {
            if (givenGrade.Text.Split(' ', 3) is [var place, var word, .. var evidence]
                && MockPlace.Read(place) is { } point)
            {
                bool? isMet = word switch { Met => true, Missed => false, _ => null };
                givenGrades._latest[(givenGrade.By, point)] = (isMet, evidence.FirstOrDefault(""));
            }
        }

        return givenGrades;
    }

    /// <summary>Whether a string is a valid grade.</summary>
    public static bool IsValidGrade(string word) => word is Met or Missed or Ungraded;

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
        let point = new MockPlace(stage.Index, number)
        select GetEffectiveGrade(
            GetGrade(MockRole.Candidate, point), GetGrade(MockRole.Interviewer, point), DefaultGrade));

    /// <summary>
    /// Returns the grade that counts: the interviewer's, or else the candidate's own, or else the default.
    /// </summary>
    internal static bool? GetEffectiveGrade(bool? candidate, bool? interviewer, bool? defaultGrade) =>
        interviewer ?? candidate ?? defaultGrade;

    /// <summary>Totals the grades, ignoring ungraded points.</summary>
    internal static Tally Sum(IEnumerable<bool?> givenGrades) =>
        Tally.Of(givenGrades.OfType<bool>().Select(isMet => isMet ? 1.0 : 0.0));
}
