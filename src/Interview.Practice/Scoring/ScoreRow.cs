using System.Collections.Immutable;

namespace Interview.Practice.Scoring;

/// <summary>One line of a learner's scores.</summary>
/// <param name="Id">Identifies it within its kind: a session, a round, a URL, a date, or what was solved.</param>
/// <param name="Day">The day of its latest first try, or on which it was solved.</param>
/// <param name="At">The time of that.</param>
public sealed record ScoreRow(ScoreKind Kind, string Id, DateOnly Day, DateTimeOffset At)
{
    /// <summary>The title of its quiz, exam, or mock.</summary>
    public string Title { get; init; } = "";

    /// <summary>The first tries that were made.</summary>
    public Score Answered { get; init; }

    /// <summary>The questions that an ended sitting left unanswered. They earn nothing.</summary>
    public int Unanswered { get; init; }

    /// <summary>The score to show. It's empty for something solved, and for a mock that people graded.</summary>
    public Score Score => Answered with { Total = Answered.Total + Unanswered };

    /// <summary>What the learner says that they said in a solo mock or a take. Only downloads show it.</summary>
    public Score OwnAccount { get; init; }

    /// <summary>How many of the first tries were at questions that the learner had seen before.</summary>
    public int Seen { get; init; }

    /// <summary>The correct first tries at new questions. Only these count toward a goal.</summary>
    public int CorrectOnNew { get; init; }

    /// <summary>Whether the learner had seen most of a quiz, exam, or mock before, or a take was a repeat.</summary>
    public bool IsRetake { get; init; }

    /// <summary>Whether it's still running, or was stopped or abandoned with questions left.</summary>
    public bool IsUnfinished { get; init; }

    /// <summary>Whether a take's first decision held, or null if it has none.</summary>
    public bool? Held { get; init; }

    /// <summary>The sitting, if it's a quiz or an exam.</summary>
    public Sitting? Sitting { get; init; }

    /// <summary>What has to be said about a mock, such as that it had only drills, or a partner's points.</summary>
    public string? Note { get; init; }

    /// <summary>Whether it's a mock that's only listed: one that the learner gave, or a hiring team's.</summary>
    public bool IsOnlyListed { get; init; }

    /// <summary>The first tries, oldest first. Those before <see cref="ScoreList.WithoutTries"/> are missing.</summary>
    public ImmutableList<LearnerAnswer> Tries { get; init; } = [];

    /// <summary>Whether it's a quiz, an exam, or a mock.</summary>
    public bool IsTest => Kind is ScoreKind.Exam or ScoreKind.Quiz or ScoreKind.Mock;

    /// <summary>Whether it's a day's questions.</summary>
    public bool IsPractice => Kind == ScoreKind.Questions;

    /// <summary>Whether it's a finished attempt at a whole quiz or exam, which can be compared with a goal.</summary>
    public bool IsComplete => Sitting is { IsPartial: false } && !IsUnfinished;

    /// <summary>Determines whether both are of the same quiz, or are exams on the same round and level.</summary>
    public bool IsComparableWith(ScoreRow other) =>
        Sitting?.Quiz == other.Sitting?.Quiz && (Kind != ScoreKind.Exam || Title == other.Title);

    /// <summary>Adds up the takes that count. The score is the first decisions that held.</summary>
    /// <param name="takes">At least one, the latest first.</param>
    public static ScoreRow SumTakes(IReadOnlyList<ScoreRow> takes)
    {
        var counted = takes.Where(take => !take.IsRetake).ToList();
        return new ScoreRow(ScoreKind.Explain, Id: "", takes[0].Day, takes[0].At)
        {
            Answered = Score.Of(counted.Select(take => take.Held).OfType<bool>()),
        };
    }

    internal ScoreRow WithTry(LearnerAnswer answer, bool isSeen) => this with
    {
        Day = answer.Day,
        At = answer.At,
        Answered = Answered.Add(answer.IsCorrect),
        Seen = isSeen ? Seen + 1 : Seen,
        CorrectOnNew = answer.IsCorrect && !isSeen ? CorrectOnNew + 1 : CorrectOnNew,
        Tries = Tries.Add(answer),
    };

    internal ScoreRow WithoutTries() =>
        this with { Tries = [], Sitting = Sitting is null ? null : Sitting with { Questions = [] } };

    /// <summary>Updates what depends on the state of the row's sitting.</summary>
    internal ScoreRow WithSitting(Sitting sitting)
    {
        var hasEnded = sitting.EndedAt is not null;
        var unanswered = hasEnded ? sitting.Questions.Length - Answered.Total : 0;
        var allowsBlanks = sitting.IsTimed && sitting.IsSubmitted;
        return this with
        {
            Sitting = sitting,
            Title = sitting.Title,
            Unanswered = unanswered,
            IsUnfinished = !hasEnded || (unanswered > 0 && !allowsBlanks),
            IsRetake = 2 * Seen > Answered.Total + unanswered,
        };
    }
}
