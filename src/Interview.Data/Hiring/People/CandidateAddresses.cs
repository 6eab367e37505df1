using System.Diagnostics.CodeAnalysis;
using System.Net.Mail;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.People;

/// <summary>Compares candidates' email addresses. Several people can share one, such as an agency's.</summary>
public static class CandidateAddresses
{
    /// <summary>Returns a key that's equal for the same name at the same address.</summary>
    public static string ToPersonKey(string name, string email) => $"{ToKey(email)}\n{SimilarNames.Normalize(name)}";

    /// <summary>Rejects a placeholder such as "n/a", which would connect different people.</summary>
    internal static bool IsValid(string email) =>
        email.Length <= Candidates.MaxEmailLength
        && MailAddress.TryCreate(email, out var parsed)
        && parsed.Address == email.Trim();

    /// <summary>Lowers only ASCII letters, as SQLite does, so that both databases find the same people.</summary>
    internal static string? ToKey(string? email)
    {
        if (string.IsNullOrWhiteSpace(email))
        {
            return null;
        }

        return string.Concat(email.Trim().Select(
            letter => char.IsAsciiLetterUpper(letter) ? char.ToLowerInvariant(letter) : letter));
    }

    /// <summary>Leaves out the sign-ups whose address anyone could have typed.</summary>
    internal static IQueryable<CandidateRow> ExceptUnproven(this IQueryable<CandidateRow> rows) =>
        rows.Where(row => !row.IsFromOpenLink || row.IsEmailProven);

    /// <summary>Narrows records to those that may have one of the addresses. The caller compares their keys.</summary>
    [SuppressMessage("Globalization", "CA1304", Justification = "The database runs ToLower.")]
    [SuppressMessage("Globalization", "CA1311", Justification = "The database runs ToLower.")]
    [SuppressMessage("Usage", "MA0011", Justification = "The database runs ToLower.")]
    internal static IQueryable<CandidateRow> Query(IQueryable<CandidateRow> rows, IEnumerable<string?> emails)
    {
        // PostgreSQL also lowers the letters outside ASCII.
        var keys = emails.Select(ToKey).OfType<string>().ToList();
        var lowered = keys.Union(keys.Select(key => key.ToLowerInvariant()), StringComparer.Ordinal).ToList();
        return rows.Where(row => row.Name != null && !row.IsColleague && lowered.Contains(row.Email!.ToLower()));
    }

    /// <summary>Marks the records whose address their team already has under another name.</summary>
    /// <param name="rows">One team's new or corrected records, before they're saved.</param>
    internal static async Task<List<CandidateRow>> MarkShared(InterviewDb db, IReadOnlyList<CandidateRow> rows)
    {
        var assessment = rows[0].AssessmentId;
        var team = db.Assessments.Where(row => row.Id == assessment).Select(row => row.TeamId);
        var tests = db.Assessments.Where(row => team.Contains(row.TeamId)).Select(row => row.Id);
        var teamRows = db.Candidates.Where(row => tests.Contains(row.AssessmentId));
        var known = await Query(teamRows.ExceptUnproven(), rows.Select(row => row.Email))
            .Select(row => new { row.Name, row.Email, row.HasSharedEmail })
            .ToListAsync();
        var taken = known.Select(row => ToKey(row.Email)).ToHashSet(StringComparer.Ordinal);
        var owners = known.Where(row => !row.HasSharedEmail).Select(row => ToPersonKey(row.Name!, row.Email!))
            .ToHashSet(StringComparer.Ordinal);
        return [.. rows.Select(Mark)];

        CandidateRow Mark(CandidateRow row)
        {
            if (row.IsColleague || ToKey(row.Email) is not { } address)
            {
                return row;
            }

            var person = ToPersonKey(row.Name!, address);
            if (taken.Add(address))
            {
                owners.Add(person);
            }

            return row with { HasSharedEmail = !owners.Contains(person) };
        }
    }
}
