namespace Interview.Practice.Estimates;

/// <summary>How well a learner knows a topic. After the first, a later member is better.</summary>
public enum TopicStanding
{
    /// <summary>The topic has no answer.</summary>
    New,

    /// <summary>Its last answer was wrong.</summary>
    Shaky,

    /// <summary>Its last answer was right, but it takes more to be solid.</summary>
    Started,

    /// <summary>It has three right answers from at least two days, and a good chance. It lasts until a miss.</summary>
    Solid,
}
