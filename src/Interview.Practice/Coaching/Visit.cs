using System.Collections.Immutable;
using Interview.Practice.Estimates;

namespace Interview.Practice.Coaching;

/// <summary>The work on one topic in a day. It asks first, and teaches only after a wrong answer.</summary>
/// <param name="Subject">The topic's slug, or the ID of one of the learner's own questions.</param>
/// <param name="Before">The topic's standing when the visit began.</param>
public sealed record Visit(string Subject, VisitReason Reason, TopicStanding Before)
{
    /// <summary>The number of the day's ten minutes that it belongs to, from 1.</summary>
    public int Sitting { get; init; }

    /// <summary>The planned minutes of its finished steps.</summary>
    public double Minutes { get; init; }

    /// <summary>Whether it has shown the lesson, so that the next answer ends it.</summary>
    public bool HasTaught { get; init; }

    /// <summary>What the learner does now, or null if the visit is over.</summary>
    public VisitStep? Step { get; init; }
}

/// <summary>One step of a visit.</summary>
/// <param name="Question">The ID of the question or the situation, if the step asks one.</param>
public sealed record VisitStep(StepKind Kind, string Question = "");

/// <summary>Why a topic is visited. The names are stored.</summary>
public enum VisitReason
{
    /// <summary>It's the first visit, and the topic was missed in a quiz, an exam, or a mock.</summary>
    Missed,

    /// <summary>It's the first visit, and the topic has no answer.</summary>
    New,

    /// <summary>It's the first visit, and the topic was right in a quiz, an exam, or a mock.</summary>
    Known,

    /// <summary>The schedule brings it back.</summary>
    Due,

    /// <summary>There's spare time, and it isn't solid.</summary>
    Early,

    /// <summary>A question that was just missed comes once more, without being scored.</summary>
    SecondTry,
}

/// <summary>A day's visits so far, oldest first. Only the last one can be open.</summary>
public sealed record DayVisits(ImmutableArray<Visit> All)
{
    /// <summary>What screens call a sitting. It ends with the first visit that passes eight minutes.</summary>
    public const int SittingLength = 10;

    public static DayVisits None { get; } = new([]);

    /// <summary>The visit that's under way, or null between two sittings.</summary>
    public Visit? Open => All is [.., { Step: not null } last] ? last : null;

    public double Minutes => All.Sum(visit => visit.Minutes);

    /// <summary>The number of the latest sitting, or 0 before the first.</summary>
    public int SittingNumber => All is [.., var last] ? last.Sitting : 0;

    /// <summary>The visits of the latest sitting.</summary>
    public IEnumerable<Visit> Sitting => All.Where(visit => visit.Sitting == SittingNumber);

    public double SittingMinutes => Sitting.Sum(visit => visit.Minutes);

    internal DayVisits Add(Visit? visit) => visit is null ? this : new(All.Add(visit));

    internal DayVisits ReplaceLast(Visit visit) => new(All.SetItem(All.Length - 1, visit));
}
