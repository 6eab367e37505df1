using System.ComponentModel;
using Interview.Practice.Memory;

namespace Interview.Practice.Learning;

/// <summary>
/// A learner's mastery of a topic or other group of questions, and the evidence for it. Superseded by the app's
/// <c>TopicEstimates</c>, which isn't public.
/// </summary>
/// <param name="Known">The expected current score on the questions answered so far, from 0 to 1.</param>
/// <param name="Met">How many questions of the group were answered; at least 1.</param>
/// <param name="Answers">How many answers there were.</param>
/// <param name="LastAt">When the last one was.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Mastery(double Known, int Met, int Answers, DateTimeOffset LastAt)
{
    /// <summary>The number of answers below which an estimate is preliminary.</summary>
    public const int FewAnswers = 3;

    /// <summary>Whether there are so few answers that one more could reverse the estimate.</summary>
    public bool IsFirstImpression => Answers < FewAnswers;

    /// <summary>The mastery, smoothed toward 0.5 when there is little data. Use it to compare topics.</summary>
    /// <remarks>Laplace's rule of succession: as if one question right and one wrong had come before.</remarks>
    public double Cautious => ((Known * Met) + 1) / (Met + 2);

    /// <summary>Computes the mastery of a group of skills, or returns null if the group is empty.</summary>
    /// <param name="skills">The skills of the group that the learner has.</param>
    /// <param name="schedule">The learner's schedule.</param>
    /// <param name="now">The current time.</param>
    public static Mastery? Of(IReadOnlyCollection<SkillRecord> skills, SpacedRepetition schedule, DateTimeOffset now)
    {
        if (skills.Count == 0)
        {
            return null;
        }

        return new Mastery(
            skills.Average(skill => skill.Known(schedule, now)),
            skills.Count,
            skills.Sum(skill => skill.Answers),
            skills.Max(skill => skill.LastAt));
    }
}
