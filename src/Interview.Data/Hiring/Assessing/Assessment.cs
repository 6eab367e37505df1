namespace Interview.Data.Hiring.Assessing;

/// <summary>An assessment, as its team sees it.</summary>
/// <param name="Set">The question set.</param>
/// <param name="Version">The number of the set's version.</param>
/// <param name="MaxPublicCandidates">The public link's candidate limit, or null if there's no public link.</param>
/// <param name="Candidates">The number of invited candidates, excluding colleagues and withdrawn invitations.</param>
/// <param name="Started">The number of candidates who have started, excluding colleagues.</param>
public sealed record Assessment(
    Guid Id, Guid Set, int Version, AssessmentTerms Terms, int? MaxPublicCandidates, int Candidates, int Started)
{
    /// <summary>The assessment that now takes its invitations, after an update that wasn't comparable.</summary>
    public Guid? ReplacedBy { get; init; }

    /// <summary>Whether its set is archived.</summary>
    public bool IsArchived { get; init; }

    /// <summary>Determines whether it's neither closed nor replaced.</summary>
    public bool IsCurrent(DateTimeOffset now) => ReplacedBy is null && Terms.ClosesAt > now;
}
