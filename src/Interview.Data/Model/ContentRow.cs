namespace Interview.Data.Model;

/// <summary>A snapshot of a question or mock interview, so that editing the bank doesn't change past results.</summary>
internal sealed record ContentRow
{
    /// <summary>SHA-256 of the text in lower-case hexadecimal.</summary>
    public required string Hash { get; init; }

    public required string QuestionId { get; init; }

    public required string Source { get; init; }

    /// <summary>A later text of a team's question that asks and scores the same, or null.</summary>
    public string? RevisedSource { get; init; }

    /// <summary>The <see cref="RevisedSource"/> from before the question's latest edit began.</summary>
    public string? PreviousRevisedSource { get; init; }

    /// <summary>0 until an upgrade step has rechecked the answers to it, and 1 otherwise.</summary>
    public required int ReaderVersion { get; init; }
}
