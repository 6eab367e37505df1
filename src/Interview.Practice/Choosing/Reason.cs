namespace Interview.Practice.Choosing;

/// <summary>Why a question is asked now.</summary>
public closed record Reason
{
    /// <summary>The question belongs to the learner's weakest topic.</summary>
    /// <param name="Topic">The topic's slug.</param>
    /// <param name="Known">The share of the topic that the learner knows, from 0 to 1.</param>
    public sealed record WeakTopic(string Topic, double Known) : Reason;

    /// <summary>The question's topic is new to the learner.</summary>
    /// <param name="Topic">The topic's slug.</param>
    /// <param name="ChanceToBeRight">The chance that the learner gets it right, from 0 to 1.</param>
    public sealed record NewTopic(string Topic, double ChanceToBeRight) : Reason;

    /// <summary>The learner hasn't seen the question.</summary>
    /// <param name="ChanceToBeRight">The chance that the learner gets it right, from 0 to 1.</param>
    public sealed record NewQuestion(double ChanceToBeRight) : Reason;

    /// <summary>Nothing is due or new, and this is the least recently asked question.</summary>
    /// <param name="LastAt">When it was answered last.</param>
    public sealed record LongAgo(DateTimeOffset LastAt) : Reason;
}
