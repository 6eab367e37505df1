using Interview.Data.Partners;

namespace Interview.Web.Interviews.Partners;

/// <summary>Explains why a command on a match was refused.</summary>
internal static class MatchRefusals
{
    public static string Describe(MatchOutcome refusal) => refusal switch
    {
        MatchOutcome.Ended => "This match has ended.",
        MatchOutcome.NotBooked => "This interview isn't booked.",
        MatchOutcome.TimeUnavailable => "That time is no longer open.",
        MatchOutcome.LinksNotAllowed => "You can't share your own meeting link on this site.",
        MatchOutcome.InvalidLink => "Paste a link that starts with https://.",
        MatchOutcome.LinkTooLong => $"Paste a link of up to {Matches.MaxLinkLength} characters.",
        MatchOutcome.InvalidChoice => "Choose one of the options.",
        MatchOutcome.NothingToExplain => "There's no missed interview left to explain.",
        MatchOutcome.AlreadyReported => "You reported this partner, so you won't be matched again.",
        MatchOutcome.PartnerDeleted => "Your partner has deleted their account.",
        MatchOutcome.ReportTooLong => $"Keep your text to {PartnerReports.MaxTextLength} characters.",
        MatchOutcome.FeedbackNotDue => "This mock no longer needs your feedback.",
        MatchOutcome.FeedbackIncomplete => "Answer the first question, and pick one thing to work on.",
        MatchOutcome.NeedsTwoStrengths => "Pick exactly two strengths.",
        MatchOutcome.CommentTooLong => $"Keep your own words to {PartnerFeedback.MaxCommentLength} characters.",
        MatchOutcome.UnknownTimeZone => "Your hours weren't saved, because we don't recognize your time zone.",
        _ => "This match is no longer available.",
    };

    /// <summary>Adds a refusal's reason to the URL of the page that explains it.</summary>
    public static string AddToUrl(string url, MatchOutcome outcome) =>
        outcome is MatchOutcome.Succeeded or MatchOutcome.NotFound ? url : $"{url}?refused={outcome}";
}
