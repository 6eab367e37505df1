namespace Interview.Web.Library.Questions.Imports;

/// <summary>What the user decided about one question of an import.</summary>
internal sealed record ImportChoice
{
    public bool IsSkipped { get; init; }

    /// <summary>Whether its warning was a false alarm.</summary>
    public bool IsOverruled { get; init; }

    /// <summary>Whether it becomes <see cref="ImportRow.Corrected"/>.</summary>
    public bool IsCorrected { get; init; }

    /// <summary>Whether it replaces the question that it matches. If null, only the same question does.</summary>
    public bool? Replaces { get; init; }

    public bool IsAdded { get; init; }
}
