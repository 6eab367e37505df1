using Interview.Data.Teams.Assessing;
using Interview.Web.Shared;

namespace Interview.Web.Hiring;

/// <summary>Explains why a command on an invitation was refused, for pages and the API.</summary>
internal static class InvitationRefusals
{
    public static string DescribeForTeam(InvitationOutcome refusal) => refusal switch
    {
        InvitationOutcome.Withdrawn => "This invitation was withdrawn. Give the candidate a new link first.",
        InvitationOutcome.DataDeleted => "This candidate withdrew by deleting their data.",
        InvitationOutcome.NotStarted => "This candidate hasn't started yet.",
        InvitationOutcome.AlreadyStarted => "This candidate has already started.",
        InvitationOutcome.StillRunning => "This attempt is running. You can add time in the list of invitations.",
        InvitationOutcome.AlreadyFinished => "This attempt has ended. You can reopen it in the candidate's report.",
        InvitationOutcome.AlreadyDecided => "First change the decision to “Not decided yet”.",
        InvitationOutcome.InvalidMinutes => $"Enter 0 to {Candidates.MaxExtraMinutes} minutes.",
        InvitationOutcome.InvalidDeadline =>
            "The deadline has to be in the future, between the assessment's opening and closing times.",
        _ => "There is no such candidate.",
    };

    /// <summary>Returns null if the candidate's page already shows the reason, such as a passed deadline.</summary>
    public static string? DescribeForCandidate(InvitationOutcome? refusal, string team) => refusal switch
    {
        InvitationOutcome.InvalidPerson => "Enter your name, and an email address like name@example.org.",
        InvitationOutcome.InvalidMinutes => "The clock hasn't started. Check the terms and your time, and try again.",
        InvitationOutcome.Full => $"This assessment is full. Ask {team} for a link of your own.",
        InvitationOutcome.Withdrawn => $"You can't sign up here with this address. Ask {team} for a link of your own.",
        _ => null,
    };

    public static int GetStatusCode(InvitationOutcome refusal) => refusal switch
    {
        InvitationOutcome.NotFound => StatusCodes.Status404NotFound,
        InvitationOutcome.InvalidMinutes or InvitationOutcome.InvalidDeadline => StatusCodes.Status400BadRequest,
        _ => StatusCodes.Status409Conflict,
    };

    /// <summary>Reads the <c>problem</c> parameter of a redirect, including the codes of earlier releases.</summary>
    public static InvitationOutcome? Parse(string? code) => code switch
    {
        "person" => InvitationOutcome.InvalidPerson,
        "full" => InvitationOutcome.Full,
        "start" => InvitationOutcome.InvalidMinutes,
        _ => FormText.ParseEnum<InvitationOutcome>(code),
    };
}
