namespace Interview.Practice.Estimates;

/// <summary>Whether a learner had answered a question before. A family's new values make a new question.</summary>
internal enum Familiarity
{
    New,
    SeenEarlier,

    /// <summary>It was seen on an earlier day, and its topic has no new question left.</summary>
    SeenEarlierWithNoneNew,
    SeenToday,
}
