namespace Interview.Data.Model;

/// <summary>A question's difficulty rating, derived from attempts.</summary>
internal sealed class QuestionRatingRow
{
    public required string QuestionId { get; init; }

    public required double Value { get; init; }

    public required double Deviation { get; init; }

    public required double Volatility { get; init; }
}
