using Interview.Exchange.Fixing;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>What the user decided about one question of an import.</summary>
internal sealed record ImportChoice
{
    public bool IsSkipped { get; init; }

    /// <summary>Whether its doubts were false alarms.</summary>
    public bool IsOverruled { get; init; }

    /// <summary>The correction that replaces its row with others, which have choices of their own.</summary>
    public QuestionFix? Fix { get; init; }

    /// <summary>Whether it replaces the question that it matches. If null, only the same question does.</summary>
    public bool? Replaces { get; init; }

    public bool IsAdded { get; init; }
}
