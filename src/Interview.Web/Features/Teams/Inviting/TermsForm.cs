using System.Globalization;
using Interview.Data.Teams;
using Interview.Data.Teams.Assessing;

namespace Interview.Web.Features.Teams.Inviting;

/// <summary>The terms of an assessment, as a form has them.</summary>
internal static class TermsForm
{
    private const int DaysOpen = 14;
    private const int DaysKept = 180;

    /// <summary>What most teams want.</summary>
    /// <param name="title">The title of the question set.</param>
    /// <param name="minutes">The time that its sections take.</param>
    /// <param name="now">The time.</param>
    public static AssessmentTerms Usual(string title, int minutes, DateTimeOffset now) => new()
    {
        Title = title,
        OpensAt = now,
        ClosesAt = now.AddDays(DaysOpen),
        Minutes = Math.Max(1, minutes),
        KeepUntil = now.AddDays(DaysKept),
        Shows = CandidateView.Score,
    };

    /// <summary>Takes what was typed; what can't be read stays as it was.</summary>
    public static AssessmentTerms Read(IFormCollection form, AssessmentTerms before) => new()
    {
        Title = form["title"].ToString().Trim(),
        OpensAt = LocalMoment.Read(form["opens"]) ?? before.OpensAt,
        ClosesAt = LocalMoment.Read(form["closes"]) ?? before.ClosesAt,
        Minutes = int.TryParse(form["minutes"], CultureInfo.InvariantCulture, out var minutes) ? minutes : 0,
        KeepUntil = LocalMoment.Read(form["keep"]) ?? before.KeepUntil,
        Shows = Enum.TryParse<CandidateView>(form["shows"], out var shows) ? shows : before.Shows,
        RecordsFocus = form["focus"] == "on",
        RecordsPastes = form["pastes"] == "on",
    };

    /// <summary>What to change in terms that were refused.</summary>
    public static string Problem(AssessmentTerms terms) => terms switch
    {
        { Title: "" } => "Enter a title.",
        _ when !EmailedNames.IsPlain(terms.Title) => "Use a title without a link.",
        { Minutes: < 1 or > 24 * 60 } => "Set a time limit from 1 minute to 24 hours.",
        _ when terms.OpensAt >= terms.ClosesAt => "The last start has to be after the first one.",
        _ when terms.ClosesAt >= terms.KeepUntil => "Keep the answers until some time after the last start.",
        _ => "These terms can't be saved. Once a candidate has started, the time limit and what's recorded stay.",
    };
}
