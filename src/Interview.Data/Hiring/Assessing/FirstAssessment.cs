using Interview.Data.Hiring.Sets;

namespace Interview.Data.Hiring.Assessing;

/// <summary>A new assessment whose question set is published along with it.</summary>
public sealed record FirstAssessment(SetDraft Set, AssessmentTerms Terms)
{
    /// <summary>An existing set to use, instead of creating one from <see cref="Set"/>.</summary>
    public Guid? SetId { get; init; }

    /// <summary>The existing set's published version to use, or null for its draft.</summary>
    public int? Version { get; init; }

    /// <summary>The set's open test, to use instead of creating another.</summary>
    public Guid? OpenTest { get; init; }
}
