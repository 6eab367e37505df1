using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Playback.Formatting;
using Interview.Web.Library.Questions.Own;
using Interview.Web.Shared;

namespace Interview.Web.Hiring.Inviting;

/// <summary>The invitation form's raw values, which are shown again after an error.</summary>
public sealed class InviteForm
{
    /// <summary>The step that only shows the people who were recognized.</summary>
    internal const string PreviewStep = "preview";

    /// <summary>The step that sends the email to the member.</summary>
    internal const string SampleStep = "sample";

    private const int HashBytes = 8;

    internal static InviteForm Empty => new() { Extra = "0", Send = "on" };

    internal static string InvalidMinutesMessage { get; } =
        $"Enter the extra time in minutes, from 0 to {Candidates.MaxExtraMinutes}.";

    internal static string TooLongMessage =>
        $"You can invite up to {Numbers.FormatCount(Candidates.MaxInvitations)} people at a time.";

    /// <summary>Names and addresses.</summary>
    public string? People { get; set; }

    /// <summary>Their extra time, in minutes.</summary>
    public string? Extra { get; set; }

    /// <summary>"on" to email them.</summary>
    public string? Send { get; set; }

    /// <summary>How to handle people who are already invited, or null if the user hasn't been asked.</summary>
    public string? Known { get; set; }

    /// <summary>The answer to <see cref="NameConflictQuestion"/>, if any.</summary>
    public string? Same { get; set; }

    /// <summary>"on" for a trial group.</summary>
    public string? Colleagues { get; set; }

    /// <summary><see cref="PreviewStep"/> or <see cref="SampleStep"/>; null to invite.</summary>
    public string? Step { get; set; }

    /// <summary>The idempotency key: a form that's sent twice invites once.</summary>
    public string? Once { get; set; }

    /// <summary>Set by the button that creates an assessment without invitations.</summary>
    public string? Later { get; set; }

    /// <summary>Set by the button that copies a template.</summary>
    public string? Copy { get; set; }

    /// <summary>Identifies the table that <see cref="Header"/> and <see cref="Roles"/> were chosen for.</summary>
    public string? Layout { get; set; }

    public string? Header { get; set; }

    public IReadOnlyList<string>? Roles { get; set; }

    /// <summary>The choices for rows with several email addresses.</summary>
    public IReadOnlyList<string>? Addresses { get; set; }

    /// <summary>The hash of the bad rows that the user chose to skip.</summary>
    public string? Skip { get; set; }

    /// <summary>A workbook's sheets travel with the form, so that switching needs no second upload.</summary>
    public IReadOnlyList<string>? SheetNames { get; set; }

    public IReadOnlyList<string>? SheetTexts { get; set; }

    public string? Sheet { get; set; }

    /// <summary>The index of the sheet that <see cref="People"/> came from.</summary>
    public string? LoadedSheet { get; set; }

    public int ExtraMinutes => ParseMinutes(Extra) ?? 0;

    /// <summary>A warning or error about the uploaded file. May be empty.</summary>
    internal string FileNote { get; private set; } = "";

    public bool AreColleagues => Colleagues == "on";

    public bool WantsEmails => Send == "on";

    public bool SkipsKnown => Known == "skip";

    public bool InvitesAgain => Known == "again";

    /// <summary>Parses the extra time that was entered. Returns null if it isn't allowed.</summary>
    internal static int? ParseMinutes(string? text)
    {
        if (string.IsNullOrEmpty(text))
        {
            return 0;
        }

        if (int.TryParse(text, CultureInfo.InvariantCulture, out var minutes)
            && minutes is >= 0 and <= Candidates.MaxExtraMinutes)
        {
            return minutes;
        }

        return null;
    }

    internal static bool IsTooLong(InviteeList list) => list.People.Length > Candidates.MaxInvitations;

    /// <summary>Hashes the input that a choice applies to, so that edits invalidate the choice.</summary>
    internal static string Hash(IEnumerable<string> texts) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', texts))), 0, HashBytes);

    /// <summary>Loads the rows of an upload or another sheet. They're never sent without a preview.</summary>
    internal async Task LoadFile(HttpRequest request)
    {
        if (request.Form.Files.GetFile("file") is { FileName.Length: > 0 } upload)
        {
            var scanner = request.HttpContext.RequestServices.GetRequiredService<VirusScanner>();
            var file = await InviteeFile.Read(upload, scanner, request.HttpContext.RequestAborted);
            SheetNames = [.. file.Sheets.Select(sheet => sheet.Name)];
            SheetTexts = [.. file.Sheets.Select(sheet => sheet.Text)];
            FileNote = file.Note;
            Sheet = "0";
            LoadedSheet = null;
        }

        if (Sheet != LoadedSheet)
        {
            People = SheetTexts?.ElementAtOrDefault(FormText.ParseInt(Sheet) ?? 0) ?? People;
            Step = PreviewStep;
        }
    }

    internal bool SkipsBadRows(InviteeList list) => Skip == list.BadRowsHash;

    /// <summary>Returns the list's validation error, or null if it's valid.</summary>
    internal string? FindListError(InviteeList list)
    {
        if (IsTooLong(list))
        {
            return TooLongMessage;
        }

        if (list.Bad.IsEmpty || SkipsBadRows(list))
        {
            return list.Error;
        }

        return list.Bad.Length == 1
            ? $"Fix or skip line {list.Bad[0].Line} of your list."
            : $"Fix or skip the {list.Bad.Length} rows that are marked below your list.";
    }

    /// <summary>Returns the error that prevents sending the invitations, or null if there is none.</summary>
    internal string? FindProblem(InviteeList list)
    {
        if (ParseMinutes(Extra) is null)
        {
            return InvalidMinutesMessage;
        }

        if (FindListError(list) is { } error)
        {
            return $"No one was invited. {error}";
        }

        return list.People.IsEmpty ? "Enter a name and an email address." : null;
    }

    /// <summary>Builds the request to invite these people with the form's settings.</summary>
    internal InvitationRequest ToRequest(IReadOnlyList<NewCandidate> people) => new(people)
    {
        WantsEmails = WantsEmails,
        InvitesAgain = InvitesAgain,
        AreColleagues = AreColleagues,
        AllowsSharedEmails = !AreColleagues,
    };
}
