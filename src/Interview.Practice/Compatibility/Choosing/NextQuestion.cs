using System.ComponentModel;
using Interview.Practice.Learning;

namespace Interview.Practice.Choosing;

/// <summary>
/// Chooses a learner's next question: due reviews, then weak topics, then new material. Superseded by the app's
/// <c>PracticeChooser</c>, which isn't public.
/// </summary>
/// <remarks>
/// Ties go to the question nearest the ideal difficulty: people learn most when they usually, but not always, succeed.
/// R. C. Wilson et al., "The Eighty Five Percent Rule for optimal learning", Nature Communications 10, 2019, derive 85%
/// for one class of learning rules. Practice programs aim for 70% to 85%.
/// </remarks>
/// <param name="record">The learner's history.</param>
/// <param name="now">The current time.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class NextQuestion(LearnerRecord record, DateTimeOffset now)
{
    /// <summary>The target success probability for a new question: midway between 70% and 85%.</summary>
    public const double BestChance = 0.775;

    /// <summary>The mastery below which a topic is weak.</summary>
    private const double WeakBelow = 0.7;

    /// <summary>The number of latest questions whose topics aren't chosen as weak topics.</summary>
    private const int QuestionsBetweenWeakTopics = 2;

    /// <summary>The number of other questions to ask before repeating a missed one.</summary>
    private const int RetrySpacing = 3;

    /// <summary>The time before an answered question is repeated, unless its review is due.</summary>
    private static readonly TimeSpan Cooldown = TimeSpan.FromHours(20);

    /// <summary>Chooses a question; null if there is none that fits.</summary>
    /// <param name="pool">The eligible questions, in teaching order.</param>
    /// <param name="wish">The session mode.</param>
    /// <param name="asked">The IDs of the questions asked in this session, oldest first.</param>
    /// <exception cref="ArgumentOutOfRangeException">The wish is unknown.</exception>
    public Choice? From(IReadOnlyCollection<Candidate> pool, Wish wish, IReadOnlyList<string> asked)
    {
        var lastAsked = asked.Count > 0 ? asked[^1] : null;
        var candidates = pool.Where(candidate => candidate.Question != lastAsked).ToList();
        var next = ChooseUnasked(candidates, wish, asked);
        if (wish == Wish.Cram)
        {
            return next ?? ChooseLeastRecent(candidates);
        }

        return ChooseRetry(candidates, asked, RetrySpacing) ?? next ?? ChooseRetry(candidates, asked, spacing: 0);
    }

    /// <summary>Chooses a question that the session hasn't asked yet.</summary>
    private Choice? ChooseUnasked(List<Candidate> pool, Wish wish, IReadOnlyList<string> asked)
    {
        var unasked = pool.FindAll(candidate => !asked.Contains(candidate.Question, StringComparer.Ordinal));
        return wish switch
        {
            Wish.OnlyDue => ChooseDue(unasked),
            Wish.Cram => ChooseNew(pool, unasked) ?? ChooseLeastRecent(unasked),
            Wish.Best => ChooseDue(unasked) ?? ChooseAfterCooldown(pool, unasked, asked),
            _ => throw new ArgumentOutOfRangeException(nameof(wish), wish, "Must be from 0 to 2."),
        };
    }

    /// <summary>A question that was missed in this session comes back once.</summary>
    private Choice? ChooseRetry(List<Candidate> pool, IReadOnlyList<string> asked, int spacing)
    {
        var retries =
            from question in asked.SkipLast(spacing)
            where asked.Count(other => other == question) == 1
            let skill = record.Skills.GetValueOrDefault(question)
            where skill is { WasRemembered: false } && pool.Exists(candidate => candidate.Question == question)
            orderby skill.LastAt
            select new Choice(question, new Reason.Missed(skill.LastAt));
        return retries.FirstOrDefault();
    }

    private Choice? ChooseAfterCooldown(List<Candidate> pool, List<Candidate> unasked, IReadOnlyList<string> asked)
    {
        var eligible = unasked.FindAll(IsPastCooldown);
        return ChooseFromWeakTopic(pool, eligible, asked) ?? ChooseNew(pool, eligible) ?? ChooseLeastRecent(eligible);
    }

    private bool IsPastCooldown(Candidate candidate)
    {
        var skill = GetSkill(candidate);
        return skill is null || now - skill.LastAt >= Cooldown;
    }

    private Choice? ChooseDue(List<Candidate> candidates)
    {
        var reviews =
            from candidate in candidates
            let skill = GetSkill(candidate)
            where skill is not null && skill.IsDue(now)
            select (candidate.Question, Skill: skill, Known: skill.Known(record.Schedule, now));
        return reviews
            .OrderBy(review => review.Known)
            .ThenBy(review => review.Skill.Memory?.DueAt)
            .ThenBy(review => review.Question, StringComparer.Ordinal)
            .Select(review => new Choice(review.Question, ExplainReview(review.Skill, review.Known)))
            .FirstOrDefault();
    }

    private Reason ExplainReview(SkillRecord skill, double known)
    {
        var wasJustMissed = !skill.WasRemembered && now - skill.LastAt < Cooldown;
        return wasJustMissed ? new Reason.Missed(skill.LastAt) : new Reason.Due(skill.LastAt, known);
    }

    /// <summary>Chooses from the weakest topic that wasn't just asked, since interleaving aids learning.</summary>
    private Choice? ChooseFromWeakTopic(List<Candidate> pool, List<Candidate> eligible, IReadOnlyList<string> asked)
    {
        var poolByTopic = pool.ToLookup(candidate => candidate.Topic, StringComparer.Ordinal);
        var recentQuestions = asked.TakeLast(QuestionsBetweenWeakTopics);
        var recentTopics = pool
            .Where(candidate => recentQuestions.Contains(candidate.Question, StringComparer.Ordinal))
            .Select(candidate => candidate.Topic)
            .ToHashSet(StringComparer.Ordinal);
        var choices =
            from topic in eligible.GroupBy(candidate => candidate.Topic, StringComparer.Ordinal)
            where !recentTopics.Contains(topic.Key)
            let skills = poolByTopic[topic.Key].Select(GetSkill).OfType<SkillRecord>().ToList()
            let mastery = Mastery.Of(skills, record.Schedule, now)
            where mastery is not null && mastery.Known < WeakBelow
            orderby mastery.Cautious
            select new Choice(ChooseBest(topic).Question, new Reason.WeakTopic(topic.Key, mastery.Known));
        return choices.FirstOrDefault();
    }

    /// <summary>Chooses an unseen question, preferring new topics.</summary>
    private Choice? ChooseNew(List<Candidate> pool, List<Candidate> eligible)
    {
        var unseen = eligible.FindAll(candidate => GetSkill(candidate) is null);
        if (unseen.Count == 0)
        {
            return null;
        }

        var seenTopics = pool
            .Where(candidate => GetSkill(candidate) is not null)
            .Select(candidate => candidate.Topic)
            .ToHashSet(StringComparer.Ordinal);
        var onNewTopics = unseen.FindAll(candidate => !seenTopics.Contains(candidate.Topic));
        var best = ChooseBest(onNewTopics.Count > 0 ? onNewTopics : unseen);
        var chance = record.ChanceToBeRight(best.Question);
        Reason reason = seenTopics.Contains(best.Topic)
            ? new Reason.NewQuestion(chance)
            : new Reason.NewTopic(best.Topic, chance);
        return new Choice(best.Question, reason);
    }

    private Choice? ChooseLeastRecent(List<Candidate> candidates)
    {
        var choices =
            from candidate in candidates
            let skill = GetSkill(candidate)
            where skill is not null
            orderby skill.LastAt
            select new Choice(candidate.Question, new Reason.LongAgo(skill.LastAt));
        return choices.FirstOrDefault();
    }

    /// <summary>Returns the least answered question, breaking ties by the target success probability.</summary>
    private Candidate ChooseBest(IEnumerable<Candidate> candidates) => candidates
        .OrderBy(candidate => GetSkill(candidate)?.Answers ?? 0)
        .ThenBy(candidate => Math.Abs(record.ChanceToBeRight(candidate.Question) - BestChance))
        .First();

    private SkillRecord? GetSkill(Candidate candidate) => record.Skills.GetValueOrDefault(candidate.Question);
}
