using System.Collections.Immutable;
using Interview.Practice.Hiring;

namespace Interview.Data.Hiring.Leaks;

/// <summary>A question's usage and results across all of a team's assessments.</summary>
/// <param name="Seen">The number of candidates who were asked the question.</param>
/// <param name="Answers">
/// The most recent candidates' answers, oldest first; empty for manually graded questions.
/// </param>
/// <param name="Leak">The signs that its answer has leaked, or null.</param>
public sealed record Exposure(int Seen, ImmutableArray<TimedAnswer> Answers, Leak? Leak)
{
    /// <summary>The minimum number of answers needed to detect a leak.</summary>
    public const int MinAnswers = Drift.MinAnswers;

    /// <summary>Whether the question should be replaced, because it has leaked or is overexposed.</summary>
    public bool NeedsSuccessor => Leak is not null || Seen >= Drift.MaxExposure;

    internal static Exposure Of(int seen, List<(TimedAnswer Answer, double Others)> answers)
    {
        var drift = Drift.Find(
            [.. answers.Select(entry =>
                new Drift.Answer(entry.Answer.Score, entry.Others, entry.Answer.Took.TotalSeconds))]);
        Leak? leak = null;
        if (drift is not null)
        {
            leak = new Leak(answers[drift.From].Answer.At, ToLeakPeriod(drift.Earlier), ToLeakPeriod(drift.Later));
        }

        return new Exposure(seen, [.. answers.Select(entry => entry.Answer)], leak);
    }

    private static LeakPeriod ToLeakPeriod(Drift.Period period) =>
        new(period.Answers, period.Correct, TimeSpan.FromSeconds(period.MedianSeconds));
}

/// <summary>The score and timing of an anonymous answer.</summary>
/// <param name="At">When its attempt began.</param>
/// <param name="Score">The score, from 0 to 1.</param>
/// <param name="Took">How long the candidate looked at the question.</param>
public sealed record TimedAnswer(DateTimeOffset At, double Score, TimeSpan Took);

/// <summary>Evidence of a leak: a question became easier and now takes less than half the time.</summary>
/// <param name="Since">When the first of the later answers was given.</param>
/// <param name="Earlier">The answers before the suspected leak.</param>
/// <param name="Later">The first 20 answers after the suspected leak.</param>
public sealed record Leak(DateTimeOffset Since, LeakPeriod Earlier, LeakPeriod Later);

/// <summary>Statistics for a run of consecutive answers.</summary>
/// <param name="Answers">The number of answers.</param>
/// <param name="Correct">The number of correct answers.</param>
/// <param name="MedianTime">The median time of the correct answers.</param>
public sealed record LeakPeriod(int Answers, int Correct, TimeSpan MedianTime);
