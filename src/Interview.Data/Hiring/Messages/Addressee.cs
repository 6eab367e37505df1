using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>A candidate who gets an email.</summary>
/// <param name="Team">The name of the team.</param>
/// <param name="Terms">The terms of their assessment.</param>
/// <param name="Person">Their name, email address, extra time, and deadline.</param>
/// <param name="Key">The link's secret key, or null if the site didn't email the link.</param>
public sealed record Addressee(string Team, AssessmentTerms Terms, NewCandidate Person, string? Key)
{
    /// <summary>Whether the email is about an interview. The terms then have its set's title, or none.</summary>
    public bool IsAboutInterview { get; init; }

    /// <summary>What an email about their invitation tells them.</summary>
    public InvitationFacts Facts => new(
        Terms.OpensAt, Terms.ClampDeadline(Person.Deadline), Terms.Minutes + Person.ExtraMinutes, Terms.Help);

    /// <summary>Loads a candidate who still has a name and an email address.</summary>
    internal static async Task<Addressee> Load(
        InterviewDb db, AssessmentRow assessment, CandidateRow candidate, string? key, CancellationToken cancel) =>
        Of(await LoadTeamName(db, assessment, cancel), assessment.Terms, candidate, key);

    internal static Task<string> LoadTeamName(InterviewDb db, AssessmentRow assessment, CancellationToken cancel) =>
        db.Teams.Where(row => row.Id == assessment.TeamId).Select(row => row.Name).SingleAsync(cancel);

    internal static Addressee Of(string team, AssessmentTerms terms, CandidateRow candidate, string? key)
    {
        var person = new NewCandidate(candidate.Name!, candidate.Email!, candidate.ExtraMinutes)
        {
            Deadline = terms.ClampDeadline(candidate.Deadline),
        };
        return new Addressee(team, terms, person, key);
    }
}
