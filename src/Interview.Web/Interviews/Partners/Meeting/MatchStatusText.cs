using Interview.Data.Partners;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Interviews.Partners.Meeting;

/// <summary>Describes a match's status.</summary>
/// <param name="Lead">The small line above the title.</param>
/// <param name="Text">The text below the title.</param>
internal sealed record MatchStatusText(string Lead, string Title, string Text)
{
    public static MatchStatusText Of(MatchView match) => match.State switch
    {
        MatchState.Proposed => DescribeProposed(match),
        MatchState.Agreed => DescribeAgreed(match),
        _ => DescribeEnded(match),
    };

    private static string FormatDay(MatchView match) =>
        TimeText.FormatShortDate(TimeText.ToLocalDate(match.Time.Start));

    private static MatchStatusText DescribeProposed(MatchView match)
    {
        var when = TimeText.FormatWeekdayTime(match.Time.Start);
        var who = PartnerLabels.DescribeEngineer(match.Partner.Level);
        var facts = DescribeFacts(match);
        return match switch
        {
            { Kind: MatchOrigin.Now, HasAgreed: true } => new("Right now", "Waiting for their answer", facts),
            { Kind: MatchOrigin.Now } => new("Right now", $"{who} is waiting", facts),
            { HasAgreed: true } => new(
                $"You said yes to {FormatDay(match)}",
                when,
                $"You'll know by {TimeText.FormatWeekdayTime(match.AnswerBy)}. If they can't make it, "
                    + "we'll keep looking."),
            { Partner.Name: { } name } =>
                new($"{name} can't make your time, and suggests {FormatDay(match)}", $"{when}?", facts),
            { Kind: MatchOrigin.Asked } =>
                new($"{who} needs a partner on {FormatDay(match)}", $"Can you do {when}?", facts),
            _ => new($"{who} is also free on {FormatDay(match)}", $"{when}?", facts),
        };
    }

    private static string DescribeFacts(MatchView match)
    {
        var languages = PartnerLabels.Describe(match.Partner.Languages);
        List<string> sentences = [$"{PartnerLabels.FormatDuration(match.Time)}, in {languages}."];
        if (match.Time.Sessions != 2)
        {
            sentences.Add(match.AsksFirst ? "You interview them." : "They interview you.");
        }

        sentences.Add(PartnerLabels.DescribeExperience(match.Partner));
        return string.Join(' ', sentences);
    }

    private static MatchStatusText DescribeAgreed(MatchView match) => match switch
    {
        { IsOpen: true, IsPartnerHere: true } => new("The room is open", $"{match.GetCapitalizedName()} is here", ""),
        { IsOpen: true } => new("The room is open", TimeText.FormatWeekdayTime(match.Time.Start), ""),
        { NeedsConfirming: true } => new(
            $"With {match.GetPartnerName()}, {FormatDay(match)}",
            $"Still good for {TimeText.FormatWeekdayTime(match.Time.Start)}?",
            match.MustConfirm ? "Confirm at least two hours before the start, or we'll cancel it." : ""),
        _ => new(
            $"You both said yes to {FormatDay(match)}",
            TimeText.FormatWeekdayTime(match.Time.Start),
            match.IsPartnerSilent
                ? $"{match.GetCapitalizedName()} hasn't confirmed. You can wait, or look for someone else."
                : ""),
    };

    private static MatchStatusText DescribeEnded(MatchView match)
    {
        var (title, text) = match switch
        {
            { HasReported: true } => (
                "Thanks for telling us",
                "The operator will read your report. You won't be matched with that account again."),
            { State: MatchState.Held } => ("That's a wrap", DescribeHeld(match)),
            { State: MatchState.Left, HasEnded: true } => ("You left early", "It doesn't count as a no-show."),
            { State: MatchState.Left } => ($"{match.GetCapitalizedName()} has left", "It doesn't count against you."),
            { State: MatchState.Missed, HasArrived: true } =>
                ($"{match.GetCapitalizedName()} didn't show up", "Sorry about that. It doesn't count against you."),
            { State: MatchState.Missed, HasPartnerArrived: true } =>
                ("You missed it", $"{match.GetCapitalizedName()} waited, then moved on."),
            { State: MatchState.Missed } => ("You missed it", "The room has closed."),
            { State: MatchState.Canceled, HasEnded: true } => ("Canceled", "This interview is off."),
            { State: MatchState.Canceled } =>
                ("This one was canceled", "If you were looking for a partner, we're looking again."),
            { State: MatchState.Withdrawn, HasEnded: true, Kind: not MatchOrigin.Now } =>
                ("Withdrawn", "We've stopped looking for you. Pick a time to start again."),
            { HasEnded: true } => ("No problem", "That time isn't booked."),
            { Kind: MatchOrigin.Now } => ("That didn't work out", "One of you passed, or didn't answer in time."),
            _ => ("That time didn't work out", "If you were looking for a partner, we'll keep looking."),
        };
        return new MatchStatusText($"{FormatDay(match)}, {TimeText.FormatTime(match.Time.Start)}", title, text);
    }

    private static string DescribeHeld(MatchView match) => match switch
    {
        { SessionToRate: not null } => $"One last thing: tell {match.GetPartnerName()} how it went.",
        { Feedback: null, IsOwnSessionOver: true } =>
            $"You'll see the feedback here once {match.GetPartnerName()} has sent it.",
        _ => $"You practiced with {match.GetPartnerName()}.",
    };
}
