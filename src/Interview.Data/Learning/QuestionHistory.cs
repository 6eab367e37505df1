using Interview.Practice.Learning;

namespace Interview.Data.Learning;

/// <summary>A learner's totals for one question. A review is an answer that moves the schedule.</summary>
/// <param name="First">The first answer.</param>
public sealed record QuestionHistory(PastAnswer First)
{
    /// <summary>The number of reviews.</summary>
    public int Reviews { get; private init; }

    /// <summary>Whether any review was correct.</summary>
    public bool WasEverKnown { get; private init; }

    /// <summary>The day of the first review.</summary>
    public DateOnly? FirstReviewedOn { get; private init; }

    /// <summary>The number of days on which a review was missed.</summary>
    public int MissedDays { get; private init; }

    private DateOnly LastMissedOn { get; init; }

    internal QuestionHistory Add(PastAnswer answer, DateOnly day)
    {
        if (!answer.MovesSchedule)
        {
            return this;
        }

        var next = this with
        {
            Reviews = Reviews + 1,
            WasEverKnown = WasEverKnown || answer.WasKnown,
            FirstReviewedOn = FirstReviewedOn ?? day,
        };
        if (!answer.WasKnown && day > LastMissedOn)
        {
            next = next with { MissedDays = MissedDays + 1, LastMissedOn = day };
        }

        return next;
    }
}
