using Interview.Data.Hiring.Assessing;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring;

/// <summary>Display text for whether candidates can start an assessment.</summary>
internal static class AssessmentAvailabilityText
{
    public static string Describe(AssessmentTerms terms, DateTimeOffset now)
    {
        if (now < terms.OpensAt)
        {
            return $"Opens {TimeText.FormatDateTime(terms.OpensAt)}";
        }

        if (now < terms.ClosesAt)
        {
            return $"Open until {TimeText.FormatDateTime(terms.ClosesAt)}";
        }

        return $"Closed since {TimeText.FormatDateTime(terms.ClosesAt)}";
    }
}
