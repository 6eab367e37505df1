using Interview.Practice.Choosing;
using Interview.Practice.Estimates;
using Interview.Practice.Learning;

namespace Interview.Practice.Coaching;

/// <summary>Chooses a practice session's next question after its reviews: weak topics, then new ones.</summary>
/// <param name="skills">The learner's record for each answered question.</param>
/// <param name="asked">The IDs of the session's questions so far, oldest first.</param>
public sealed class PracticeChooser(
    StudyProgress progress,
    IReadOnlyDictionary<string, SkillRecord> skills,
    IReadOnlyList<string> asked,
    DateTimeOffset now)
{
    /// <summary>Mixing topics teaches more than drilling one, so those of the latest questions are skipped.</summary>
    private const int QuestionsBetweenWeakTopics = 2;

    /// <summary>The time before an answered question is repeated.</summary>
    private static readonly TimeSpan Cooldown = TimeSpan.FromHours(20);

    private TopicEstimates Estimates => progress.Estimates;

    /// <summary>Returns null if no question fits.</summary>
    /// <param name="pool">The eligible questions, in teaching order.</param>
    public Choice? Choose(IEnumerable<PracticeCandidate> pool, Wish wish)
    {
        if (wish == Wish.OnlyDue)
        {
            return null;
        }

        var unasked = pool.Where(candidate => !asked.Contains(candidate.Id, StringComparer.Ordinal)).ToList();
        if (wish == Wish.Cram)
        {
            return ChooseNew(unasked) ?? ChooseLeastRecent(unasked);
        }

        var eligible = unasked.FindAll(IsPastCooldown);
        return ChooseFromWeakTopic(eligible) ?? ChooseNew(eligible) ?? ChooseLeastRecent(eligible);
    }

    private Choice? ChooseFromWeakTopic(List<PracticeCandidate> candidates)
    {
        var recentTopics = asked.TakeLast(QuestionsBetweenWeakTopics).Select(progress.Syllabus.TopicOf).ToList();
        var weakest = candidates
            .Where(candidate => Estimates.GetStanding(candidate.Topic) == TopicStanding.Shaky)
            .Where(candidate => !recentTopics.Contains(candidate.Topic, StringComparer.Ordinal))
            .OrderBy(candidate => Estimates.GetChance(candidate.Topic))
            .ThenBy(candidate => FindSkill(candidate)?.Answers ?? 0)
            .ThenByDescending(GetPreference)
            .ThenBy(GetLevelDistance)
            .FirstOrDefault();
        if (weakest is null)
        {
            return null;
        }

        return new Choice(weakest.Id, new Reason.WeakTopic(weakest.Topic, Estimates.GetChance(weakest.Topic)));
    }

    private Choice? ChooseNew(List<PracticeCandidate> candidates)
    {
        var best = candidates
            .Where(candidate => FindSkill(candidate) is null)
            .OrderByDescending(IsOnNewTopic)
            .ThenByDescending(GetPreference)
            .ThenBy(GetLevelDistance)
            .FirstOrDefault();
        if (best is null)
        {
            return null;
        }

        var chance = Estimates.GetChance(best.Topic);
        Reason reason = IsOnNewTopic(best) ? new Reason.NewTopic(best.Topic, chance) : new Reason.NewQuestion(chance);
        return new Choice(best.Id, reason);
    }

    private Choice? ChooseLeastRecent(List<PracticeCandidate> candidates)
    {
        var oldest = candidates.Where(candidate => FindSkill(candidate) is not null)
            .MinBy(candidate => skills[candidate.Id].LastAt);
        return oldest is null ? null : new Choice(oldest.Id, new Reason.LongAgo(skills[oldest.Id].LastAt));
    }

    /// <summary>An answer to an open question isn't part of the estimate, but it starts its topic.</summary>
    private bool IsOnNewTopic(PracticeCandidate candidate) =>
        Estimates.GetStanding(candidate.Topic) == TopicStanding.New
        && !progress.HasDone(StudyActionKind.Said, candidate.Topic);

    /// <summary>People learn most when they usually succeed, so questions start one level below the goal.</summary>
    private int GetLevelDistance(PracticeCandidate candidate)
    {
        var isReady = Estimates.GetChance(candidate.Topic) >= TopicEstimates.SolidFrom;
        var level = isReady ? progress.Goal.Level : progress.Goal.Level - 1;
        return Math.Abs(candidate.Level - level);
    }

    /// <summary>A run doesn't make up for a question that's too hard, or far too easy.</summary>
    private AnswerDisplay GetPreference(PracticeCandidate candidate)
    {
        var fitsLevel = candidate.Level <= progress.Goal.Level && GetLevelDistance(candidate) <= 1;
        return fitsLevel ? candidate.Display : AnswerDisplay.Text;
    }

    private bool IsPastCooldown(PracticeCandidate candidate)
    {
        var skill = FindSkill(candidate);
        return skill is null || now - skill.LastAt >= Cooldown;
    }

    private SkillRecord? FindSkill(PracticeCandidate candidate) => skills.GetValueOrDefault(candidate.Id);
}

/// <summary>A question that practice may ask next.</summary>
/// <param name="Level">How hard it is, from 1 to 5.</param>
public sealed record PracticeCandidate(
    string Id, string Topic, int Level, AnswerDisplay Display = AnswerDisplay.Text);
