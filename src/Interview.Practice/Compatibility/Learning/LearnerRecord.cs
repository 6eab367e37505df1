using System.ComponentModel;
using Interview.Practice.Memory;
using Interview.Practice.Ratings;

namespace Interview.Practice.Learning;

/// <summary>
/// A learner's rating and per-question skills, derived only from their answer history. Superseded by the app's
/// <c>TopicEstimates</c>, which isn't public.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LearnerRecord
{
    /// <summary>The number of recent answers to rate. Older ones are stale, and rating is slow.</summary>
    private const int RatedAnswers = 1000;

    private readonly PastAnswer[] _answers;
    private readonly Func<string, Rating> _difficulty;
    private Dictionary<string, SkillRecord>? _skills;
    private Rating? _rating;

    /// <summary>Creates a record from a learner's answers.</summary>
    /// <param name="answers">The answers, oldest first.</param>
    /// <param name="schedule">When the learner's reviews are due.</param>
    /// <param name="difficulty">The rating of a question, by its id.</param>
    /// <exception cref="ArgumentOutOfRangeException">A score is outside its range.</exception>
    public LearnerRecord(
        IReadOnlyList<PastAnswer> answers, SpacedRepetition schedule, Func<string, Rating> difficulty)
    {
        _answers = [.. answers];
        Schedule = schedule;
        _difficulty = difficulty;
        foreach (var answer in answers)
        {
            if (answer is not { Score: >= 0 and <= 1, FirstScore: >= 0 and <= 1 })
            {
                throw new ArgumentOutOfRangeException(nameof(answers), answer, "A score must be from 0 to 1.");
            }
        }
    }

    /// <summary>How strong the learner is, on the scale of the questions; from the last thousand answers.</summary>
    public Rating Rating => _rating ??= Rate();

    /// <summary>The questions that were answered, by id.</summary>
    public IReadOnlyDictionary<string, SkillRecord> Skills => _skills ??= Replay();

    /// <summary>When the learner's reviews are due.</summary>
    public SpacedRepetition Schedule { get; }

    /// <summary>Returns the probability, from 0 to 1, of a correct answer if the question were unseen.</summary>
    /// <param name="question">The question's id.</param>
    public double ChanceToBeRight(string question) => Glicko2.ChanceToBeRight(Rating, _difficulty(question));

    private Dictionary<string, SkillRecord> Replay()
    {
        var skills = new Dictionary<string, SkillRecord>(StringComparer.Ordinal);
        foreach (var answer in _answers)
        {
            skills[answer.Question] = SkillRecord.After(skills.GetValueOrDefault(answer.Question), answer, Schedule);
        }

        return skills;
    }

    private Rating Rate()
    {
        var rating = Rating.Start;
        for (var i = Math.Max(0, _answers.Length - RatedAnswers); i < _answers.Length; i++)
        {
            var answer = _answers[i];
            var previousAt = i == 0 ? answer.At : _answers[i - 1].At;
            var daysAway = Math.Max(0, (answer.At - previousAt).TotalDays);
            var difficulty = _difficulty(answer.Question);
            rating = QuestionRating.LearnerAfterAnswer(rating, difficulty, answer.FirstScore, daysAway);
        }

        return rating;
    }
}
