namespace Interview.Practice.Estimates;

/// <summary>How likely a learner is to get a new question on a topic right.</summary>
public enum TopicStanding
{
    /// <summary>The topic has no answer yet.</summary>
    New,
    Weak,
    Shaky,

    /// <summary>Every answer was correct, but there are too few to call the topic solid.</summary>
    CorrectSoFar,
    Solid,
}
