using Interview.Practice.Coaching;

namespace Interview.Web.Study.Topics;

/// <summary>One of a topic's four steps, as a learner has it.</summary>
/// <param name="Note">How long it takes, or how it went.</param>
public sealed record TopicStep(StepKind Kind, string Url, string Note, bool IsDone)
{
    /// <summary>Whether it's Explain, and the latest decision didn't work.</summary>
    public bool IsFailed { get; init; }

    public string Name => GetName(Kind);

    public static string GetName(StepKind kind) => kind == StepKind.Break ? "Break it" : $"{kind}";
}

/// <summary>Where a topic's Continue leads.</summary>
/// <param name="Action">What the learner does there, such as <c>break it</c>.</param>
public sealed record TopicMove(string Url, string Action);
