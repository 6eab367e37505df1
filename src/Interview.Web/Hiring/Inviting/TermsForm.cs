using Interview.Data.Teams;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Sets;
using Interview.Playback.Formatting;
using Interview.Web.Accounts.Forms;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Inviting;

/// <summary>The raw form fields for an assessment's terms.</summary>
/// <remarks>Pages bind it with an empty name, so that the names of its fields have no prefix.</remarks>
public sealed class TermsForm
{
    private const int DefaultOpenDays = 14;

    /// <summary>One year after the last possible start, as required of US employers.</summary>
    private const int DefaultRetentionDays = 366;
    private const int DefaultExtraPercent = 50;

    public string? Title { get; init; }

    public string? Opens { get; init; }

    public string? Closes { get; init; }

    public string? Minutes { get; init; }

    public string? Keep { get; init; }

    public string? Shows { get; init; }

    public string? Focus { get; init; }

    public string? Pastes { get; init; }

    public string? Help { get; init; }

    public string? Contact { get; init; }

    public string? ContactEmail { get; init; }

    public string? Welcome { get; init; }

    public string? ExtraMost { get; init; }

    public string? Reminds { get; init; }

    /// <summary>"on" if the custom text in <see cref="Letter"/> is used.</summary>
    public string? Edits { get; init; }

    public string? Letter { get; init; }

    /// <summary>The days that each candidate has to start. Null if the form is from an earlier release.</summary>
    public string? Days { get; init; }

    public string? Survey { get; init; }

    private static string? VisitorTimeZone
    {
        get
        {
            if (VisitorLocale.TimeZone is { HasIanaId: false } zone
                && TimeZoneInfo.TryConvertWindowsIdToIanaId(zone.Id, out var id))
            {
                return id;
            }

            return VisitorLocale.TimeZone?.Id;
        }
    }

    /// <summary>Creates the default terms for a new assessment.</summary>
    /// <param name="title">The title of the question set.</param>
    /// <param name="minutes">The time that its sections take.</param>
    public static AssessmentTerms CreateDefault(string title, int minutes, DateTimeOffset now) => new()
    {
        Title = title,
        OpensAt = now,
        ClosesAt = now.AddDays(DefaultOpenDays),
        Minutes = Math.Max(1, minutes),
        KeepUntil = now.AddDays(DefaultOpenDays + DefaultRetentionDays),
        Shows = CandidateView.Score,
        Help = AllowedHelp.Notes,
        ExtraPercentMost = DefaultExtraPercent,
        Reminds = true,
        SkipsDemographicSurvey = true,
        TimeZone = VisitorTimeZone,
    };

    /// <summary>Fills in the fields that a new assessment leaves empty.</summary>
    public static TermsForm FromTerms(AssessmentTerms terms) => new()
    {
        Title = terms.Title,
        Minutes = $"{terms.Minutes}",
        Opens = LocalTimeInput.ToInputValue(terms.OpensAt),
        Keep = LocalTimeInput.ToInputValue(terms.KeepUntil),
    };

    /// <summary>The validation error for the input, or null.</summary>
    public static string? FindError(AssessmentTerms terms) => terms switch
    {
        { Title: "" } => "Enter a title.",
        _ when !EmailedNames.IsPlain(terms.Title) => "Use a title without a link.",
        { Title.Length: > QuestionSets.MaxTitleLength } =>
            $"Use a title of up to {QuestionSets.MaxTitleLength} characters.",
        { Minutes: < 1 or > 24 * 60 } => "Set a time limit from 1 minute to 24 hours.",
        _ when terms.OpensAt >= terms.ClosesAt => "The assessment has to close after it opens.",
        { DaysToStart: < 1 or > AssessmentTerms.MaxDaysToStart } =>
            $"Give candidates 1 to {AssessmentTerms.MaxDaysToStart} days to start.",
        _ when terms.ClosesAt >= terms.KeepUntil => "Keep the answers until after the assessment closes.",
        { ContactName.Length: > 0 and var length } when length > AssessmentTerms.MaxContactLength
            || !EmailedNames.IsPlain(terms.ContactName) => "Give the contact a short name, without a link.",
        { ContactEmail.Length: > 0 and var length } when length > AssessmentTerms.MaxContactLength
            || EmailAddress.Parse(terms.ContactEmail) is null =>
                "Give the contact an email address like name@example.org.",
        _ when !EmailedNames.IsText(terms.Welcome, AssessmentTerms.MaxWelcomeLength) =>
            $"Keep your sentence to {AssessmentTerms.MaxWelcomeLength} characters, without a link.",
        _ when !EmailedNames.IsText(terms.EmailText, AssessmentTerms.MaxEmailTextLength) =>
            $"Keep the email to {Numbers.FormatCount(AssessmentTerms.MaxEmailTextLength)} characters, "
                + $"with no link but {{link}}.",
        _ => null,
    };

    /// <summary>Applies the input to a new assessment, where empty fields take their defaults.</summary>
    public AssessmentTerms ToNewTerms(AssessmentTerms defaults)
    {
        var terms = ToTerms(defaults);
        return terms with
        {
            Title = terms.Title.Length > 0 ? terms.Title : defaults.Title,
            Minutes = string.IsNullOrEmpty(Minutes) ? defaults.Minutes : terms.Minutes,
            KeepUntil = LocalTimeInput.Parse(Keep) ?? terms.ClosesAt.AddDays(DefaultRetentionDays),

            // An earlier release's short form had neither field, and always sent reminders.
            Reminds = terms.Reminds || Minutes is null,
        };
    }

    /// <summary>Applies the input. Fields that can't be parsed keep their previous values.</summary>
    public AssessmentTerms ToTerms(AssessmentTerms before) => before with
    {
        Title = Title?.Trim() ?? "",
        OpensAt = LocalTimeInput.Parse(Opens) ?? before.OpensAt,
        ClosesAt = LocalTimeInput.Parse(Closes) ?? before.ClosesAt,
        Minutes = FormText.ParseInt(Minutes) ?? 0,
        KeepUntil = LocalTimeInput.Parse(Keep) ?? before.KeepUntil,
        Shows = FormText.ParseEnum<CandidateView>(Shows) ?? before.Shows,
        RecordsFocus = Focus == "on",
        RecordsPastes = Pastes == "on",
        Help = FormText.ParseEnum<AllowedHelp>(Help) ?? before.Help,
        ContactName = Contact?.Trim() ?? before.ContactName,
        ContactEmail = ContactEmail?.Trim() ?? before.ContactEmail,
        Welcome = FormText.NormalizeLines(Welcome ?? before.Welcome),
        ExtraPercentMost = FormText.ParseInt(ExtraMost) ?? before.ExtraPercentMost,
        Reminds = Reminds == "on",
        DaysToStart = Days is null ? before.DaysToStart : FormText.ParseInt(Days),
        SkipsDemographicSurvey = Days is null ? before.SkipsDemographicSurvey : Survey != "on",
        TimeZone = Closes == LocalTimeInput.ToInputValue(before.ClosesAt)
            ? before.TimeZone ?? VisitorTimeZone
            : VisitorTimeZone,
        EmailText = Edits == "on" ? FormText.NormalizeLines(Letter) : "",
    };
}
