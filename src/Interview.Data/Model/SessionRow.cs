using Interview.Data.Outages;
using Interview.Data.Sessions;
using Interview.Practice.Choosing;

namespace Interview.Data.Model;

/// <summary>A run through a quiz.</summary>
internal sealed record SessionRow
{
    /// <summary>Added to the time lost in an outage, because a page needs a moment to reconnect.</summary>
    private static readonly TimeSpan ReconnectAllowance = TimeSpan.FromSeconds(30);

    public required Guid Id { get; init; }

    public required Guid UserId { get; init; }

    public required string Quiz { get; init; }

    public required string Title { get; init; }

    public required QuizMode Mode { get; init; }

    public required bool AsksCertainty { get; init; }

    public required DateTimeOffset StartedAt { get; init; }

    public required DateTimeOffset? Deadline { get; init; }

    /// <summary>When it was handed in, at the deadline at the latest; null where no page was open by then.</summary>
    public DateTimeOffset? FinishedAt { get; init; }

    /// <summary>How long the clock was stopped, by outages or until a reopened attempt continued.</summary>
    public int PausedSeconds { get; init; }

    public int Position { get; init; }

    /// <summary>What the learner wants of a practice session, as JSON; null in a quiz.</summary>
    public string? Wishes { get; init; }

    /// <summary>Whether the schedule of reviews takes notice of the answers: not where the learner crams.</summary>
    public bool MovesSchedule => Wishes is null || PracticeWishes.FromJson(Wishes).Wish != Wish.Cram;

    /// <summary>When the session ended as seen at a given time, or null while it runs.</summary>
    public DateTimeOffset? EndedAt(DateTimeOffset now) => FinishedAt ?? (Deadline <= now ? Deadline : null);

    /// <summary>Whether typed text that arrives at a given time counts.</summary>
    public bool TakesText(DateTimeOffset now) => EndedAt(now - TypedAnswers.Grace) is null;

    /// <summary>Whether an answer counts that reached a node at one time, and is saved at another.</summary>
    public bool AcceptsAnswer(DateTimeOffset receivedAt, DateTimeOffset now) =>
        EndedAt(now) is not { } end || (end == Deadline && receivedAt < end && now < end + Submission.MaxSaveDelay);

    /// <summary>Moves the deadline by the length of an outage. Returns null if the clock wasn't running.</summary>
    public SessionRow? CompensateForOutage(DateTimeOffset start, DateTimeOffset end)
    {
        var lost = end - (StartedAt > start ? StartedAt : start);
        if (EndedAt(start) is not null || lost < SiteHeartbeat.MinOutage)
        {
            return null;
        }

        return this with
        {
            Deadline = Deadline + lost + ReconnectAllowance,
            PausedSeconds = PausedSeconds + (int)lost.TotalSeconds,
        };
    }
}
