using Interview.Data.Emails;
using Interview.Data.Teams;
using Interview.Data.Teams.Messages;
using Interview.Data.Teams.Reports;
using Interview.Playback.Formatting;
using Interview.Web.Accounts.Emails;
using Interview.Web.Hiring.Inviting;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Messages;

/// <summary>Tells candidates what the team has decided after a test, or after a set's interviews.</summary>
public sealed partial class DecisionsPage
{
    private DecisionList? _list;
    private string? _error;

    /// <summary>The test's ID, if the page is about a test.</summary>
    [Parameter]
    public Guid AssessmentId { get; set; }

    /// <summary>The set's ID, if the page is about its interviews.</summary>
    [Parameter]
    public Guid Set { get; set; }

    /// <summary>The only candidate who is checked at first; null for all.</summary>
    [SupplyParameterFromQuery(Name = "only")]
    private string? Only { get; set; }

    /// <summary>The number of candidates who were just notified.</summary>
    [SupplyParameterFromQuery(Name = "told")]
    private string? NotifiedCount { get; set; }

    [SupplyParameterFromForm(Name = "")]
    private DecisionsInput? Input { get; set; }

    [Inject]
    private DecisionMessages Messages { get; set; } = null!;

    [Inject]
    private InterviewDecisionMessages InterviewMessages { get; set; } = null!;

    [Inject]
    private InvitationSender Invitations { get; set; } = null!;

    [Inject]
    private EmailOutbox Outbox { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private bool IsAboutInterviews => Set != Guid.Empty;

    private string BaseUrl => IsAboutInterviews ? $"{TeamUrl}/sets/{Set}" : $"{TeamUrl}/assessments/{AssessmentId}";

    private string CandidatesUrl => IsAboutInterviews ? $"{BaseUrl}/interviews" : BaseUrl;

    private string DeliveryText
    {
        get
        {
            var page = IsAboutInterviews ? "on their test page if they have one" : "on their own page";
            return Outbox.IsConfigured ? $"by email, and {page}" : $"{page}, as this site doesn't send emails";
        }
    }

    private string DefaultAdvanceMessage =>
        $"Thank you for {(IsAboutInterviews ? "interviewing with us" : "taking our test")}. "
        + "We'd like to move forward and will be in touch about next steps.";

    private string DefaultDeclineMessage =>
        $"Thank you for the time you spent {(IsAboutInterviews ? "interviewing with us" : "on our test")}. "
        + "We've decided not to move forward with your application.";

    private string FormName => Input?.LegacyForm?.ToString() ?? "send";

    /// <inheritdoc/>
    protected override async Task LoadData() => _list = IsAboutInterviews
        ? await InterviewMessages.ListForSet(User, Id, Set)
        : await Messages.ListForAssessment(User, Id, AssessmentId);

    private List<string> ListObstacles(DecisionList list) =>
    [
        .. list.Candidates.Where(candidate => candidate.NeedsNotification && !candidate.MayAlreadyKnow)
            .Select(candidate => SentDecisionText.FindObstacle(candidate, Outbox))
            .OfType<string>(),
    ];

    private List<IGrouping<Decision, DecidedCandidate>> GroupUnsentByDecision(DecisionList list) =>
    [
        .. list.Candidates
            .Where(candidate => candidate.NeedsNotification && SentDecisionText.FindObstacle(candidate, Outbox) is null)
            .GroupBy(candidate => candidate.Decision)
            .OrderBy(group => group.Key),
    ];

    private bool IsChosen(DecidedCandidate candidate)
    {
        if (Input is not null)
        {
            return Input.IsSelected(candidate.Decision, candidate.Id);
        }

        var isRoutine = !candidate.MayAlreadyKnow && !candidate.WasDeclinedLater;
        return Only is null ? isRoutine : Only == $"{candidate.Id}";
    }

    private string GetMessage(Decision decision) => Input?.FindMessage(decision) ?? GetDefaultMessage(decision);

    private string GetDefaultMessage(Decision decision) => decision switch
    {
        Decision.Advance => _list!.AdvanceMessage ?? DefaultAdvanceMessage,
        _ => _list!.DeclineMessage ?? DefaultDeclineMessage,
    };

    private async Task Send()
    {
        var mailings = _list!.Candidates.Where(IsChosen)
            .GroupBy(candidate => candidate.Decision, candidate => candidate.Id)
            .Select(group => BuildMailing(group.Key, group))
            .ToList();
        if (mailings.Count == 0)
        {
            _error = "Check at least one candidate.";
            return;
        }

        // Validate all mailings first, so that one isn't sent while the other is refused.
        if (!mailings.TrueForAll(mailing => mailing.IsValid))
        {
            _error = TeamRefusals.DescribeForTeam(TeamOutcome.InvalidMessage);
            return;
        }

        var sentCount = 0;
        foreach (var mailing in mailings)
        {
            var sent = IsAboutInterviews
                ? await InterviewMessages.Send(User, Id, Set, mailing)
                : await Messages.Send(User, Id, AssessmentId, mailing);
            if (!sent.Succeeded)
            {
                var amount = sentCount == 0 ? "nothing" : $"only {Numbers.FormatCount(sentCount)}";
                _error = $"We sent {amount}. {TeamRefusals.DescribeForTeam(sent.Outcome)}";
                await LoadData();
                return;
            }

            sentCount += sent.Value;
            Outbox.Signal();
        }

        Navigation.NavigateTo($"{BaseUrl}/decisions?told={sentCount}");
    }

    private DecisionMailing BuildMailing(Decision decision, IEnumerable<Guid> candidates) =>
        new(decision, GetMessage(decision), [.. candidates])
        {
            SavesAsTemplate = Input!.KeepsMessages,
            Write = Outbox.IsConfigured ? to => BuildEmail(to, GetMessage(decision)) : null,
        };

    private Email BuildEmail(Addressee to, string message)
    {
        if (IsAboutInterviews)
        {
            return InterviewDecisionEmail.Build(to, message);
        }

        var link = to.Key is { } key ? Invitations.GetUrl(key, Context.Request) : null;
        return CandidateEmails.BuildDecision(to, message, link);
    }
}
