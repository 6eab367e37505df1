using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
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
    private const int MaxMinutes = 24 * 60;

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

    /// <summary>The days that each candidate has to start; may be empty.</summary>
    public string? Days { get; init; }

    public string? Survey { get; init; }

    /// <summary>Creates the default terms for a new assessment.</summary>
    /// <param name="title">The title of the question set.</param>
    /// <param name="minutes">The time that its sections take.</param>
    internal static AssessmentTerms CreateDefault(string title, int minutes, DateTimeOffset now) => new()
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
        TimeZone = GetVisitorTimeZone(),
    };

    /// <summary>Creates an existing assessment's form, with the fields that a new one's form leaves empty.</summary>
    internal static TermsForm FromTerms(AssessmentTerms terms) => new()
    {
        Title = terms.Title,
        Minutes = $"{terms.Minutes}",
        Opens = LocalTimeInput.ToInputValue(terms.OpensAt),
        Keep = LocalTimeInput.ToInputValue(terms.KeepUntil),
    };

    /// <summary>The validation error for the input, or null.</summary>
    internal static string? FindError(AssessmentTerms terms) =>
        FindTitleError(terms.Title) ?? FindScheduleError(terms) ?? FindContactError(terms) ?? FindTextError(terms);

    /// <summary>Applies the input to a new assessment, where empty fields take their defaults.</summary>
    internal AssessmentTerms ToNewTerms(AssessmentTerms defaults)
    {
        var terms = ToTerms(defaults);
        return terms with
        {
            Title = terms.Title.Length > 0 ? terms.Title : defaults.Title,
            Minutes = string.IsNullOrEmpty(Minutes) ? defaults.Minutes : terms.Minutes,
            KeepUntil = LocalTimeInput.Parse(Keep) ?? terms.ClosesAt.AddDays(DefaultRetentionDays),
        };
    }

    /// <summary>Whether the input for a new assessment changes anything other than its closing time.</summary>
    internal bool ChangesMoreSettings(AssessmentTerms defaults) =>
        defaults != ToNewTerms(defaults) with
        {
            ClosesAt = defaults.ClosesAt,
            TimeZone = defaults.TimeZone,
            KeepUntil = LocalTimeInput.Parse(Keep) ?? defaults.KeepUntil,
        };

    /// <summary>Applies the input. Fields that can't be parsed keep their previous values.</summary>
    internal AssessmentTerms ToTerms(AssessmentTerms before) => before with
    {
        Title = Title?.Trim() ?? "",
        OpensAt = LocalTimeInput.Parse(Opens) ?? before.OpensAt,
        ClosesAt = ChooseClosingTime(before),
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
        DaysToStart = FormText.ParseInt(Days),
        SkipsDemographicSurvey = Survey != "on",
        TimeZone = ChooseTimeZone(before),
        EmailText = Edits == "on" ? FormText.NormalizeLines(Letter) : "",
    };

    private static string? FindTitleError(string title)
    {
        if (title.Length == 0)
        {
            return "Enter a title.";
        }

        if (!EmailedNames.IsPlain(title))
        {
            return "Use a title without a link.";
        }

        if (title.Length > QuestionSets.MaxTitleLength)
        {
            return $"Use a title of up to {QuestionSets.MaxTitleLength} characters.";
        }

        return null;
    }

    private static string? FindScheduleError(AssessmentTerms terms)
    {
        if (terms.Minutes is < 1 or > MaxMinutes)
        {
            return "Set a time limit from 1 minute to 24 hours.";
        }

        if (terms.OpensAt >= terms.ClosesAt)
        {
            return "The test has to close after it opens.";
        }

        if (terms.DaysToStart is < 1 or > AssessmentTerms.MaxDaysToStart)
        {
            return $"Give candidates 1 to {AssessmentTerms.MaxDaysToStart} days to start.";
        }

        if (terms.ClosesAt >= terms.KeepUntil)
        {
            return "Keep the answers until after the test closes.";
        }

        return null;
    }

    private static string? FindContactError(AssessmentTerms terms)
    {
        var name = terms.ContactName;
        if (name.Length > 0 && (name.Length > AssessmentTerms.MaxContactLength || !EmailedNames.IsPlain(name)))
        {
            return "Give the contact a short name, without a link.";
        }

        var email = terms.ContactEmail;
        if (email.Length > 0 && (email.Length > AssessmentTerms.MaxContactLength || EmailAddress.Parse(email) is null))
        {
            return "Give the contact an email address like name@example.org.";
        }

        return null;
    }

    private static string? FindTextError(AssessmentTerms terms)
    {
        if (!EmailedNames.IsText(terms.Welcome, AssessmentTerms.MaxWelcomeLength))
        {
            return $"Keep your sentence to {AssessmentTerms.MaxWelcomeLength} characters, without a link.";
        }

        if (!EmailedNames.IsText(terms.EmailText, AssessmentTerms.MaxEmailTextLength))
        {
            return $"Keep the email to {Numbers.FormatCount(AssessmentTerms.MaxEmailTextLength)} characters, "
                + $"with no link but {{link}}.";
        }

        return null;
    }

    private static string? GetVisitorTimeZone()
    {
        var zone = VisitorLocale.TimeZone;
        if (zone is { HasIanaId: false } && TimeZoneInfo.TryConvertWindowsIdToIanaId(zone.Id, out var id))
        {
            return id;
        }

        return zone?.Id;
    }

    private bool KeepsClosingTime(AssessmentTerms before) => Closes == LocalTimeInput.ToInputValue(before.ClosesAt);

    /// <summary>The field has no seconds, so parsing an untouched one would shorten every deadline.</summary>
    private DateTimeOffset ChooseClosingTime(AssessmentTerms before) =>
        KeepsClosingTime(before) ? before.ClosesAt : LocalTimeInput.Parse(Closes) ?? before.ClosesAt;

    private string? ChooseTimeZone(AssessmentTerms before) =>
        KeepsClosingTime(before) && before.TimeZone is not null ? before.TimeZone : GetVisitorTimeZone();
}
