using Interview.Practice.Coaching;

namespace Interview.Web.Library.Topics;

/// <summary>The URLs of subjects, topics, and a topic's steps.</summary>
internal static class TopicUrls
{
    /// <summary>The query key with which a question or a scenario is opened for a topic.</summary>
    public const string TopicKey = "for";

    /// <summary>Gets the URL of a topic's page, or of a subject's.</summary>
    public static string Get(string slug, string fragment = "") =>
        fragment.Length == 0 ? $"/guides/{slug}" : $"/guides/{slug}#{fragment}";

    /// <summary>Gets the URL of a step that's neither a question nor a take.</summary>
    public static string GetStep(string topic, StepKind step) => $"{Get(topic)}/{step.ToString().ToLowerInvariant()}";
}
