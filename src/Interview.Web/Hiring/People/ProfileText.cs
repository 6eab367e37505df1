using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.People;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring.People;

/// <summary>Display text for a team's candidates.</summary>
internal static class ProfileText
{
    /// <summary>Marks someone who signed up through a public link, with what may be another person's address.</summary>
    public const string UnprovenEmail = "Public link, address not verified";

    /// <summary>Lists a person's tests with their status, and then the number of interviews.</summary>
    public static IEnumerable<string> ListActivity(CandidateProfile profile)
    {
        foreach (var record in profile.Records.Where(record => record.TestTitle is not null))
        {
            yield return $"{record.TestTitle}: {DescribeStatus(record).ToLowerInvariant()}";
        }

        var interviewCount = profile.Records.Sum(record => record.InterviewCount);
        if (interviewCount > 0)
        {
            yield return Numbers.Pluralize(interviewCount, "interview");
        }
    }

    /// <summary>Describes a person well enough to tell them from a namesake.</summary>
    public static string Describe(CandidateProfile profile)
    {
        var parts = profile.Emails.ToList();
        if (profile.HasUnprovenEmail)
        {
            parts.Add(UnprovenEmail);
        }

        return string.Join(" · ", parts.Concat(ListActivity(profile)));
    }

    public static string DescribeStatus(CandidateRecord record) =>
        $"{(record.HasResult ? InvitationStatus.Finished : record.Status)}";
}
