using Interview.Data.Hiring.Assessing;

namespace Interview.Web.Hiring.Assessing;

/// <summary>The team's rules and contact details, worded identically on the landing page and in emails.</summary>
internal static class AssessmentHelpText
{
    /// <summary>Every candidate reads this before starting, whatever help is allowed.</summary>
    public const string InterviewNotice = "You may be asked about your answers in an interview.";

    /// <summary>Describes the resources that candidates may use.</summary>
    public static string DescribeAllowedHelp(AllowedHelp help) => help switch
    {
        AllowedHelp.None => "Only what you know: no notes, no search, no AI, and no help from others.",
        AllowedHelp.Notes =>
            "Notes, documentation, and web search, but not the rest of this site. No AI, and no help from others.",
        _ => "Any tool that you use at work, AI included, but not the rest of this site, and no help from others.",
    };

    /// <summary>The contact for questions, such as <c>Kim, kim@example.org</c>. May be empty.</summary>
    public static string FormatContact(AssessmentTerms terms) =>
        string.Join(", ", new[] { terms.ContactName, terms.ContactEmail }.Where(part => part.Length > 0));
}
