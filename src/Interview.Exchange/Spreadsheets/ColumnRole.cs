namespace Interview.Exchange.Spreadsheets;

/// <summary>What a column holds in a table with one row per question.</summary>
public enum ColumnRole
{
    Ignore,
    Question,

    /// <summary>The key if the row has options, and the answer itself otherwise.</summary>
    Answer,
    Option,

    /// <summary>All options in one cell.</summary>
    Options,

    /// <summary>An option that's never correct. The answer is then one more option.</summary>
    Wrong,
    Explanation,
    Title,
    Tags,
    Level,

    /// <summary>The team's own topic.</summary>
    Topic,
    Type,
    Points,
    Minutes,
    Rubric,
    FollowUps,
    RedFlags,
}
