namespace Interview.Data.Model;

/// <summary>Unused. Release 1.3.0 reads and writes it, so the table stays until that one is gone.</summary>
internal sealed class QuestionRatingRow
{
    public required string QuestionId { get; init; }

    public required double Value { get; init; }

    public required double Deviation { get; init; }

    public required double Volatility { get; init; }
}
