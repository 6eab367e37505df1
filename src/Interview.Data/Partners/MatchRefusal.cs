namespace Interview.Data.Partners;

/// <summary>The reason why a command on a match or a partner profile changed nothing.</summary>
public closed record MatchRefusal(string Message) : Refusal(Message)
{
    /// <summary>The user has no such match, or no profile.</summary>
    public static NotFound Missing { get; } = new() { Message = "This match is no longer available." };

    public sealed record Ended() : MatchRefusal("This match has ended.");

    public sealed record NotBooked() : MatchRefusal("This interview isn't booked.");

    /// <summary>The time isn't open for both partners.</summary>
    public sealed record TimeUnavailable() : MatchRefusal("That time is no longer open.");

    /// <summary>Only colleagues can share a meeting link.</summary>
    public sealed record LinksNotAllowed() : MatchRefusal("You can't share your own meeting link on this site.");

    /// <summary>The link isn't an HTTPS URL, or contains credentials.</summary>
    public sealed record InvalidLink() : MatchRefusal("Paste a link that starts with https://.");

    public sealed record LinkTooLong(int MaxLength) : MatchRefusal($"Paste a link of up to {MaxLength} characters.");

    /// <summary>The note, excuse, or reason isn't one of the options.</summary>
    public sealed record InvalidChoice() : MatchRefusal("Choose one of the options.");

    /// <summary>The user has no unexplained no-show in this match.</summary>
    public sealed record NothingToExplain() : MatchRefusal("There's no missed interview left to explain.");

    public sealed record AlreadyReported() : MatchRefusal("You reported this partner, so you won't be matched again.");

    public sealed record PartnerDeleted() : MatchRefusal("Your partner has deleted their account.");

    public sealed record ReportTooLong(int MaxLength) : MatchRefusal($"Keep your text to {MaxLength} characters.");

    /// <summary>The user has no finished session left to give feedback on.</summary>
    public sealed record FeedbackNotDue() : MatchRefusal("This mock no longer needs your feedback.");

    /// <summary>The feedback lacks a recommendation or something to work on.</summary>
    public sealed record FeedbackIncomplete()
        : MatchRefusal("Answer the first question, and pick one thing to work on.");

    public sealed record NeedsTwoStrengths() : MatchRefusal("Pick exactly two strengths.");

    public sealed record CommentTooLong(int MaxLength)
        : MatchRefusal($"Keep your own words to {MaxLength} characters.");

    public sealed record UnknownTimeZone()
        : MatchRefusal("Your hours weren't saved, because we don't recognize your time zone.");
}
