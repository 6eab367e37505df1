using Interview.Data.Questions;
using Interview.Practice;

namespace Interview.Web.Study.Progress;

/// <summary>A learner's answers in a topic or a module.</summary>
/// <param name="Title">Its name.</param>
/// <param name="Slug">The topic's or the module's slug.</param>
/// <param name="Correct">How many questions were answered, and how many of them are correct.</param>
public sealed record TopicProgress(string Title, string Slug, Tally Correct)
{
    /// <summary>With fewer questions, a percentage would be noise.</summary>
    public const int MinQuestions = 10;

    /// <summary>The URL that lists the topic's or module's questions.</summary>
    public string Address => Slug == OwnQuestions.Module ? "/questions?kept=mine" : $"/questions?topic={Slug}";

    /// <summary>Whether the learner has answered any of its questions.</summary>
    public bool IsStarted => Correct.Count > 0;
}
