using Interview.Data.Emails;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Web.Hiring.Inviting;

namespace Interview.Web.Hiring.Reports;

/// <summary>Display labels for decisions.</summary>
internal static class DecisionLabels
{
    public const string Hidden = "Hidden";

    /// <summary>Returns a decision's label. Null stands for one that the reader can't see.</summary>
    public static string GetLabel(Decision? decision) => decision switch
    {
        null => Hidden,
        Decision.Advance => "Advance",
        Decision.Decline => "Decline",
        _ => "Not decided yet",
    };

    public static string GetLabel(RankedCandidate candidate) => candidate switch
    {
        { NeedsScorecard: true } => Hidden,
        { HasWithdrawn: true, Decision: Decision.Open } => "Withdrew",
        _ => GetLabel(candidate.Decision),
    };

    /// <summary>Says whether a stage's candidate has been told. It's empty if there's nothing to tell.</summary>
    public static string Describe(DecisionStatus status) => status switch
    {
        { IsTold: true, Sent.Email: null } => "Message copied",
        { IsTold: true, Sent.Email: EmailState.Sent } => "Sent",
        { IsTold: true } => EmailStatusLabels.DescribeState(status.Sent!.Email)!,
        { Sent: { HasFailed: false } sent } when sent.Decision != status.Decision => DescribeSent(sent.Decision),
        { IsLatest: false } => "",
        { IsDismissed: true } => "Not sent from here",
        { Sent: { } earlier } when earlier.Decision != status.Decision => "Not told",
        { Sent.Email: EmailState.NoServer } => "Not emailed",
        { Sent.HasFailed: true } => "The email failed",
        _ => "Not told",
    };

    public static string DescribeSent(Decision sent) =>
        sent == Decision.Advance ? "Already told they advance" : "Already told you declined";
}
