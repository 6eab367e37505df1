using System.Globalization;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Preferences;
using Interview.Playback.Formatting;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Assessing;

/// <summary>Candidate-facing text about an assessment.</summary>
internal static class AssessmentText
{
    /// <summary>The assessment's length, such as <c>60 minutes, 30 questions</c>.</summary>
    public static string DescribeLength(AssessmentOffer offer) =>
        $"{Numbers.Pluralize(offer.Minutes, "minute")}, {Numbers.Pluralize(offer.Questions, "question")}";

    /// <summary>Describes what the team will see.</summary>
    public static string DescribeRecording(AssessmentTerms terms)
    {
        var more = (terms.RecordsFocus, terms.RecordsPastes) switch
        {
            (true, true) =>
                " We also record when you leave this page, and how much text you paste, but not the text itself.",
            (true, false) => " We also record when you leave this page.",
            (false, true) => " We also record how much text you paste, but not the text itself.",
            _ => "",
        };
        return $"Your answers, how long you spend on each, and whether you switch devices.{more}";
    }

    /// <summary>The extra minutes that a candidate can choose beyond what the team granted.</summary>
    public static IEnumerable<int> ListExtraTimeOptions(AssessmentOffer offer) =>
        offer.Terms.ListExtraMinutes().Where(extra => offer.Terms.Minutes + extra > offer.Minutes);

    /// <summary>Explains how the candidate can get extra time.</summary>
    public static string DescribeExtraTime(AssessmentOffer offer)
    {
        var hasExtraTime = offer.Minutes > offer.Terms.Minutes;
        var canChooseMore = ListExtraTimeOptions(offer).Any();
        return (hasExtraTime, canChooseMore) switch
        {
            (true, false) => "Yours is included in the time above.",
            (true, true) => "Yours is included in the time above. If you need more, choose it before you start.",
            (false, true) => "If you need more time, for example because of a disability, choose it before you start. "
                + "The team sees how much you took. You don't have to say why.",
            _ => $"If you need more time, for example because of a disability, ask {offer.TeamName} before you "
                + "start.",
        };
    }

    /// <summary>What candidates will see when they're done.</summary>
    public static string DescribeResultVisibility(AssessmentOffer offer) => offer.Terms.Shows switch
    {
        CandidateView.Score => "You see your score.",
        CandidateView.Answers =>
            $"You see your score. After {FormatTime(offer.Terms, offer.Terms.ClosesAt)}, "
            + "you also see each question with its answer, once the team no longer asks it. "
            + "That excludes questions that this site reserves for hiring tests.",
        _ => $"You get a confirmation. {offer.TeamName} tells you the result.",
    };

    /// <summary>How to see more than the completion page shows, or null if there is nothing more.</summary>
    /// <param name="terms">What the candidate agreed to.</param>
    /// <param name="result">The result, or null if this browser wasn't used for the attempt.</param>
    public static string? GetSeeMoreHint(AssessmentTerms terms, AssessmentResult? result)
    {
        if (terms.Shows == CandidateView.Nothing)
        {
            return null;
        }

        if (result is null)
        {
            return "Your score appears only in the browser that you finished in, until someone else uses it.";
        }

        if (result.Points is null)
        {
            return "The team still has to grade some answers. Open this link later to see your score.";
        }

        if (result.Withheld > 0)
        {
            return $"The team still asks other candidates {Numbers.FormatCount(result.Withheld)} of your questions. "
                + "Open this link later to see the answers.";
        }

        return terms.Shows == CandidateView.Answers ? DescribeHiddenAnswers(terms, result) : null;
    }

    /// <summary>Describes how many answers were saved, which may be fewer than the candidate entered.</summary>
    public static string DescribeSavedAnswers(AssessmentResult result, string team)
    {
        var questions = Numbers.Pluralize(result.QuestionCount, "question");
        var text = $"{team} has your answers to {result.Answered} of {questions}.";
        if (result.HasLateText)
        {
            text += " Some text reached us after the end. The team can read it, marked as late.";
        }

        return text;
    }

    /// <summary>Tells a candidate why their clock has changed.</summary>
    public static string DescribeClockChange(Evidence change) => change.Kind == EvidenceKind.Outage
        ? $"The site was down for {TimeText.FormatDuration(TimeSpan.FromSeconds(change.Size))}. You got that time back."
        : $"The team gave you {Numbers.Pluralize(change.Size, "more minute")}.";

    /// <summary>Formats a time in the team's time zone, and names it, so that emails and pages agree.</summary>
    public static string FormatTime(AssessmentTerms terms, DateTimeOffset moment)
    {
        var zone = TimeZones.Find(terms.TimeZone) ?? TimeZoneInfo.Utc;
        var local = TimeZoneInfo.ConvertTime(moment, zone);
        var time = local.ToString("MMMM d, h:mm tt", CultureInfo.InvariantCulture);
        var offset = local.Offset == TimeSpan.Zero ? "UTC" : local.ToString("'UTC'zzz", CultureInfo.InvariantCulture);

        // An IANA zone such as America/New_York ends with a city, but those in the Etc area don't.
        return terms.TimeZone?.Split('/') is [not "Etc", .., var city]
            ? $"{time} {city.Replace('_', ' ')} time ({offset})"
            : $"{time} {offset}";
    }

    private static string? DescribeHiddenAnswers(AssessmentTerms terms, AssessmentResult result)
    {
        var hidesOnlyReserved = result.Reserved + result.Items.Length == result.QuestionCount;
        if (result.Reserved > 0 && hidesOnlyReserved)
        {
            return $"This site reserves {result.Reserved} of your questions for hiring tests, "
                + "and doesn't show those again.";
        }

        if (result.Items.IsEmpty)
        {
            return $"Open this link after {FormatTime(terms, terms.ClosesAt)} to see the questions with their answers.";
        }

        return null;
    }
}
