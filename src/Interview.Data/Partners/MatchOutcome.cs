namespace Interview.Data.Partners;

/// <summary>The outcome of a command on a match or a partner profile.</summary>
public enum MatchOutcome
{
    /// <summary>The user has no such match, or no profile. This is the default value.</summary>
    NotFound,

    /// <summary>The command succeeded.</summary>
    Succeeded,

    /// <summary>The match has ended.</summary>
    Ended,

    /// <summary>The match isn't booked.</summary>
    NotBooked,

    /// <summary>The time isn't open for both partners.</summary>
    TimeUnavailable,

    /// <summary>Only colleagues can share a meeting link.</summary>
    LinksNotAllowed,

    /// <summary>The link isn't an HTTPS URL, or contains credentials.</summary>
    InvalidLink,

    /// <summary>The link exceeds <see cref="Matches.MaxLinkLength"/>.</summary>
    LinkTooLong,

    /// <summary>The note, excuse, or reason isn't one of the options.</summary>
    InvalidChoice,

    /// <summary>The user has no unexplained no-show in this match.</summary>
    NothingToExplain,

    /// <summary>The user has already reported this partner.</summary>
    AlreadyReported,

    /// <summary>The partner has deleted their account.</summary>
    PartnerDeleted,

    /// <summary>The text exceeds <see cref="PartnerReports.MaxTextLength"/>.</summary>
    ReportTooLong,

    /// <summary>The user has no finished session left to give feedback on.</summary>
    FeedbackNotDue,

    /// <summary>The feedback lacks a recommendation or something to work on.</summary>
    FeedbackIncomplete,

    /// <summary>The feedback doesn't name exactly two strengths.</summary>
    NeedsTwoStrengths,

    /// <summary>The comment exceeds <see cref="PartnerFeedback.MaxCommentLength"/>.</summary>
    CommentTooLong,

    /// <summary>The time zone isn't recognized.</summary>
    UnknownTimeZone,
}
