namespace Interview.Practice.Coaching;

/// <summary>A topic's four steps, in the order of its page. A visit uses those that it needs.</summary>
public enum StepKind
{
    Read,
    Break,
    Answer,
    Explain,
}
