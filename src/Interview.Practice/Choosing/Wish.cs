namespace Interview.Practice.Choosing;

/// <summary>The mode of a practice session.</summary>
public enum Wish
{
    /// <summary>What helps most: due reviews, then weak topics, then new ones.</summary>
    Best,

    /// <summary>Due reviews and nothing else.</summary>
    OnlyDue,

    /// <summary>Maximum coverage before an interview, without changing the review schedule.</summary>
    Cram,
}
