using Interview.Data.Hiring.Assessing;
using Interview.Web.Shared.Forms;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Keeps the form of a test's settings from undoing what a colleague has saved since it was opened.</summary>
internal static class ShownTerms
{
    /// <summary>Lists what the form posts for these terms if nobody touches it.</summary>
    public static (string Name, string? Value)[] ListValues(AssessmentTerms terms) =>
    [
        ("title", terms.Title),
        ("opens", LocalTimeInput.ToInputValue(terms.OpensAt)),
        ("closes", LocalTimeInput.ToInputValue(terms.ClosesAt)),
        ("keep", LocalTimeInput.ToInputValue(terms.KeepUntil)),
        ("days", $"{terms.DaysToStart}"),
        ("minutes", $"{terms.Minutes}"),
        ("extraMost", $"{terms.ExtraPercentMost}"),
        ("shows", $"{terms.Shows}"),
        ("help", $"{terms.Help}"),
        ("contact", terms.ContactName),
        ("contactEmail", terms.ContactEmail),
        ("welcome", terms.Welcome),
        ("reminds", FormatSwitch(terms.Reminds)),
        ("focus", FormatSwitch(terms.RecordsFocus)),
        ("pastes", FormatSwitch(terms.RecordsPastes)),
        ("survey", FormatSwitch(!terms.SkipsDemographicSurvey)),
        ("edits", FormatSwitch(terms.EmailText.Length > 0)),
        ("letter", terms.EmailText),
    ];

    /// <summary>Returns the stored terms, with the posted value of each field that was touched.</summary>
    public static AssessmentTerms ApplyTouched(AssessmentTerms stored, AssessmentTerms posted, HttpRequest request)
    {
        // While its switch is off, the email's field only shows our own text.
        var emailField = request.Form["edits"] == "on" && !ShownValues.IsTouched(request, "edits") ? "letter" : "edits";
        return stored with
        {
            Title = Choose("title").Title,
            OpensAt = Choose("opens").OpensAt,
            ClosesAt = Choose("closes").ClosesAt,
            TimeZone = Choose("closes").TimeZone ?? posted.TimeZone,
            KeepUntil = Choose("keep").KeepUntil,
            DaysToStart = Choose("days").DaysToStart,
            Minutes = Choose("minutes").Minutes,
            ExtraPercentMost = Choose("extraMost").ExtraPercentMost,
            Shows = Choose("shows").Shows,
            Help = Choose("help").Help,
            ContactName = Choose("contact").ContactName,
            ContactEmail = Choose("contactEmail").ContactEmail,
            Welcome = Choose("welcome").Welcome,
            Reminds = Choose("reminds").Reminds,
            RecordsFocus = Choose("focus").RecordsFocus,
            RecordsPastes = Choose("pastes").RecordsPastes,
            SkipsDemographicSurvey = Choose("survey").SkipsDemographicSurvey,
            EmailText = Choose(emailField).EmailText,
        };

        AssessmentTerms Choose(string field) => ShownValues.IsTouched(request, field) ? posted : stored;
    }

    private static string FormatSwitch(bool isOn) => isOn ? "on" : "";
}
