using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.People;

/// <summary>A person whom a team has tested or interviewed, as one member may see them.</summary>
/// <param name="Records">Their records, newest first. There's at least one.</param>
public sealed record CandidateProfile(ImmutableArray<CandidateRecord> Records)
{
    /// <summary>The record that stands for the person: their latest finished test, if they have one.</summary>
    public CandidateRecord Main => Records.FirstOrDefault(record => record.HasResult) ?? Records[0];

    /// <summary>Their name, or their number if it's deleted or hidden.</summary>
    public string Name => Main.Name ?? $"Candidate {Main.Number}";

    /// <summary>Their email addresses. Only a merge leads to more than one.</summary>
    public IEnumerable<string> Emails =>
        Records.Select(record => record.Email).OfType<string>().Distinct(StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether all that's known of them is what they typed into a public link.</summary>
    public bool HasUnprovenEmail => Records.All(record => record.HasUnprovenEmail);

    /// <summary>Whether the member has to score or grade the person before seeing the decision.</summary>
    public bool IsDecisionHidden => Records.Any(record => record.IsDecisionHidden);
}

/// <summary>A person's invitation to a test, or their entry for interviews without one.</summary>
/// <param name="Id">The candidate's ID in URLs and in the API.</param>
/// <param name="Name">The name, or null if it's deleted or hidden.</param>
/// <param name="KeepUntil">When the record is deleted, with its interviews.</param>
public sealed record CandidateRecord(Guid Id, Guid Assessment, int Number, string? Name, DateTimeOffset KeepUntil)
{
    /// <summary>The email address, or null if there's none, or if it's hidden.</summary>
    public string? Email { get; init; }

    /// <summary>The test's title, or null if there's no test that the member can see.</summary>
    public string? TestTitle { get; init; }

    /// <summary>The status of the invitation to the test.</summary>
    public InvitationStatus Status { get; init; }

    /// <summary>Whether the member can read a report on the test.</summary>
    public bool HasResult { get; init; }

    /// <summary>Whether the address was typed into a public link, and may be someone else's.</summary>
    public bool HasUnprovenEmail { get; init; }

    /// <summary>The number of interviews, without canceled ones.</summary>
    public int InterviewCount { get; init; }

    /// <summary>The decision on the test. It's open while it's hidden.</summary>
    public Decision Decision { get; init; }

    /// <summary>Whether the member can't see the decision.</summary>
    public bool IsDecisionHidden { get; init; }

    /// <summary>Whether the member can see any decision on the test, even one that was reopened.</summary>
    public bool HasDecisions { get; init; }
}
