using Interview.Practice.Coaching;
using Interview.Practice.Estimates;

namespace Interview.Web.Study.Today;

/// <summary>A learner's standing in one topic, with the answers behind it.</summary>
/// <param name="Answers">Null if it has no answers.</param>
internal sealed record TopicStatus(string Slug, TopicStanding Standing, TopicAnswers? Answers)
{
    /// <summary>The ID of the topic's latest question, if it was missed.</summary>
    public string? MissedQuestion => Answers is { Last: { IsRight: false } last } ? last.Question : null;

    public static TopicStatus Of(StudyProgress progress, string slug) =>
        new(slug, progress.Estimates.GetStanding(slug), progress.Answers.GetValueOrDefault(slug));
}
