using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Hiring.Assessing;

namespace Interview.Data.Model;

/// <summary>An assessment, which gives one version of a question set to candidates.</summary>
internal sealed record AssessmentRow
{
    public required Guid Id { get; init; }

    [Column("organization_id")]
    public required Guid TeamId { get; init; }

    public required Guid SetId { get; init; }

    /// <summary>The version of the set that slots, estimates, and corrections refer to.</summary>
    public required int Version { get; init; }

    /// <summary>The version that candidates get instead of <see cref="Version"/>, after a comparable update.</summary>
    public int? UpdatedVersion { get; init; }

    /// <summary>How updated questions and points map to <see cref="Version"/>, as JSON, or null.</summary>
    public string? VersionMap { get; init; }

    /// <summary>The assessment that now takes its invitations, after an update that wasn't comparable.</summary>
    public Guid? ReplacedBy { get; init; }

    public required AssessmentTerms Terms { get; init; }

    /// <summary>The manually entered passing score, if any.</summary>
    public double? PassingScore { get; init; }

    /// <summary>The team's most recent message to advancing candidates, if any.</summary>
    public string? AdvanceMessage { get; init; }

    /// <summary>The team's most recent message to declined candidates, if any.</summary>
    public string? DeclineMessage { get; init; }

    /// <summary>Whether a written answer needs only one grade, instead of two plus a third if they differ.</summary>
    public bool HasOneReviewer { get; init; }

    /// <summary>The deletion date that the owners were last warned about, if any.</summary>
    public DateTimeOffset? DeletionWarnedOf { get; init; }

    /// <summary>The hash of the public link's key, or null if there's no public link.</summary>
    public string? OpenKeyHash { get; init; }

    /// <summary>The maximum number of candidates who can join through the public link.</summary>
    public int OpenMost { get; init; }

    /// <summary>Whether the assessment's closing has been published as an event.</summary>
    public bool IsClosed { get; init; }

    /// <summary>Whether it has no test, and only holds interviewed candidates until their deletion date.</summary>
    public bool IsInterviewOnly { get; init; }

    /// <summary>Returns the version for a candidate who starts now.</summary>
    public int GetCurrentVersion() => UpdatedVersion ?? Version;
}
