using System.Text.RegularExpressions;
using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Web.Hiring.Assessing;

namespace Interview.Web.Hiring.Inviting;

/// <summary>The emails sent to candidates. Replies go to the team's contact.</summary>
internal static partial class CandidateEmails
{
    /// <summary>Replaces the link in a preview.</summary>
    public const string PreviewLinkText = "(their personal link)";

    private const string LinkPlaceholder = "{link}";
    private const string QuestionsPlaceholder = "{questions}";
    private const string OpenLabel = "Open your test";
    private const string ExtraTimeOffer =
        "Need more time, for example because of a disability? Choose it on the first page. You don't have to say why.";

    /// <summary>Builds the invitation from the terms, with placeholders for values that vary or may change.</summary>
    public static string BuildDefaultTemplate(string team, AssessmentTerms terms) => JoinParagraphs(
        "Hi {name},",
        $"{team} invites you to a test: {terms.Title}. It takes {{minutes}} minutes. "
        + "Start anytime before {last start}.",
        terms.Welcome,
        QuestionsPlaceholder,
        terms.Help is { } help ? $"You may use: {AssessmentHelpText.DescribeAllowedHelp(help)}" : "",
        AssessmentHelpText.InterviewNotice,
        terms.ExtraPercentMost > 0 ? ExtraTimeOffer : "",
        $"This link is only for you:\n{LinkPlaceholder}",
        "The first page says what to expect. Opening the link doesn't start the clock: you do that there.",
        FormatContactLine(terms));

    /// <summary>Creates the offer that a newly invited candidate would see, without the question count.</summary>
    public static AssessmentOffer CreateOffer(
        string team, AssessmentTerms terms, IReadOnlyList<string> kinds, DateTimeOffset now)
    {
        var state = terms.OpensAt > now ? AttemptState.Shut : AttemptState.Ready;
        return new(Candidate: null, team, terms, terms.Minutes, Questions: 0, state)
        {
            Kinds = kinds,
            Deadline = terms.ClampDeadline(terms.ComputeDeadline(now)),
        };
    }

    public static Email BuildInvitation(InvitationEmail invitation, string link, DateTimeOffset now)
    {
        var to = invitation.To;
        return BuildInvitation(CreateOffer(to.Team, to.Terms, invitation.Kinds, now), to.Person, link);
    }

    /// <summary>Builds an invitation. Appends the link and any notice about Python if a team omits them.</summary>
    public static Email BuildInvitation(AssessmentOffer offer, NewCandidate person, string link)
    {
        var team = offer.TeamName;
        var terms = offer.Terms;
        var text = terms.EmailText.Length == 0 ? BuildDefaultTemplate(team, terms) : terms.EmailText;
        if (QuestionKindText.HasCode(offer.Kinds) && !text.Contains(QuestionsPlaceholder, StringComparison.Ordinal))
        {
            text = JoinParagraphs(text, QuestionsPlaceholder);
        }

        if (!text.Contains(LinkPlaceholder, StringComparison.Ordinal))
        {
            text = JoinParagraphs(text, LinkPlaceholder);
        }

        if (offer.State == AttemptState.Shut)
        {
            text = JoinParagraphs(text, $"The test opens on {AssessmentText.FormatTime(terms, terms.OpensAt)}.");
        }

        var subject = $"Your test with {team}: {terms.Title}";
        var filledText = PlaceholderRegex().Replace(text, FillPlaceholder);

        // Splitting and joining drops the paragraphs that an empty placeholder left blank.
        var body = JoinParagraphs(filledText.Split("\n\n"));
        return CreateEmail(team, person, terms, subject, body) with { Links = [new(OpenLabel, link)] };

        string FillPlaceholder(Match placeholder) => placeholder.Value switch
        {
            "{name}" => GetGreetingName(person),
            "{minutes}" => $"{terms.Minutes + person.ExtraMinutes}",
            "{last start}" => AssessmentText.FormatTime(terms, terms.ClampDeadline(person.Deadline ?? offer.Deadline)),
            QuestionsPlaceholder => QuestionKindText.Describe(offer.Kinds),
            _ => link,
        };
    }

    /// <summary>Builds the reminder of a candidate's deadline.</summary>
    /// <param name="link">Their link; null where it isn't known.</param>
    public static Email BuildReminder(Addressee to, string? link) => CreateEmail(
        to,
        link,
        $"Reminder: your test with {to.Team}",
        JoinParagraphs(
            $"Hi {GetGreetingName(to.Person)},",
            $"You can still start your test with {to.Team} before "
            + $"{AssessmentText.FormatTime(to.Terms, to.Terms.ClampDeadline(to.Person.Deadline))}: {to.Terms.Title}. "
            + $"It takes {to.Terms.Minutes + to.Person.ExtraMinutes} minutes.",
            link is null ? "The link is in your invitation." : $"This link is only for you:\n{link}",
            "This is our only reminder of this deadline.",
            FormatContactLine(to.Terms)));

    /// <summary>
    /// Builds the decision email. The subject omits the outcome because others may see a notification.
    /// </summary>
    /// <param name="message">The team's message.</param>
    /// <param name="link">The candidate's link; null where it isn't known.</param>
    public static Email BuildDecision(Addressee to, string message, string? link) => CreateEmail(
        to,
        link,
        $"Your application to {to.Team}: {to.Terms.Title}",
        JoinParagraphs(
            $"Hi {GetGreetingName(to.Person)},",
            message,
            link is null
                ? "This message is also on your test page."
                : $"This message is also on your test page:\n{link}",
            FormatContactLine(to.Terms)));

    /// <summary>Puts a name in spoken order: "Duarte, Ines" is reversed, but "Sam Lee, Jr." is unchanged.</summary>
    public static string GetGreetingName(NewCandidate person)
    {
        if (person.Name == person.Email)
        {
            return "there"; // the name is unknown, so the email begins with "Hi there"
        }

        var parts = person.Name.Split(',', StringSplitOptions.TrimEntries);
        if (parts is [{ Length: > 0 } last, { Length: > 0 } first] && !NameSuffixRegex().IsMatch(first))
        {
            return $"{first} {last}";
        }

        return person.Name;
    }

    public static Email CreateEmail(Addressee to, string? link, string subject, string text) =>
        CreateEmail(to.Team, to.Person, to.Terms, subject, text) with
        {
            Links = link is null ? null : [new(OpenLabel, link)],
        };

    public static string FormatContactLine(AssessmentTerms terms) =>
        AssessmentHelpText.FormatContact(terms) is { Length: > 0 } contact ? $"Questions? Write to {contact}." : "";

    public static string JoinParagraphs(params IEnumerable<string> texts) =>
        string.Join("\n\n", texts.Where(text => text.Length > 0));

    private static Email CreateEmail(
        string team, NewCandidate person, AssessmentTerms terms, string subject, string text) =>
        new(person.Email, subject, $"{text}\n")
        {
            Sender = team,
            ReplyTo = terms.ContactEmail.Length > 0 ? terms.ContactEmail : null,
        };

    [GeneratedRegex(
        @"\{(name|minutes|last start|questions|link)\}", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex PlaceholderRegex();

    [GeneratedRegex(
        @"^([JS]r|I{2,3}|IV|Ph\.?D|M\.?D|[BM]\.?Sc?|MBA|Esq)\.?$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex NameSuffixRegex();
}
