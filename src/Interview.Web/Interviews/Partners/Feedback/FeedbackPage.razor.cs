using Interview.Data.Mocks;
using Interview.Data.Partners;
using Interview.Mocks.Conversation;
using Interview.Questions;
using Interview.Web.Interviews.Partners.Meeting;
using Interview.Web.Shared;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Interviews.Partners.Feedback;

/// <summary>The form that an interviewer fills in after a session.</summary>
public sealed partial class FeedbackPage
{
    private static readonly (HireCall Call, string Name)[] Recommendations =
        [(HireCall.Yes, "Yes"), (HireCall.LeanYes, "Lean yes"), (HireCall.NotYet, "Not yet")];

    private MatchView? _match;
    private FeedbackChoices? _choices;

    /// <summary>The match.</summary>
    [Parameter]
    public Guid Id { get; set; }

    [SupplyParameterFromForm] private string? Hire { get; set; }

    [SupplyParameterFromForm] private string[]? Strong { get; set; }

    [SupplyParameterFromForm] private string? Change { get; set; }

    [SupplyParameterFromForm] private string? Words { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    [Inject] private Matches Matches { get; set; } = null!;

    [Inject] private MatchFeedback Feedback { get; set; } = null!;

    [Inject] private MatchRooms Rooms { get; set; } = null!;

    [Inject] private MockSessions Sessions { get; set; } = null!;

    [Inject] private QuestionBank Bank { get; set; } = null!;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        var user = Context.User.GetVisitorId();
        if (user is null)
        {
            return;
        }

        _match = await Matches.Find(user.Value, Id, Context.RequestAborted);
        if (_match?.SessionToRate is not { } sessionId)
        {
            return;
        }

        var session = await Sessions.Find(user, sessionId, Context.RequestAborted);
        if (session is not null && MockState.Of(Bank, session) is { } state)
        {
            _choices = new FeedbackChoices(state);
        }
    }

    private bool IsPicked(string strength) => Strong?.Contains(strength, StringComparer.Ordinal) == true;

    private async Task<Result<NextPage>> Send()
    {
        if (_choices is null)
        {
            return new MatchRefusal.FeedbackNotDue();
        }

        var words = FormText.NormalizeLines(Words);
        if (_choices.Parse(FormText.ParseEnum<HireCall>(Hire), Strong ?? [], Change, words) is not { } feedback)
        {
            return new MatchRefusal.FeedbackIncomplete();
        }

        var user = Context.User.GetVisitorId()!.Value;
        if (await Feedback.Send(user, Id, feedback) is Refusal refusal)
        {
            return refusal;
        }

        return new NextPage(await Rooms.EnterAndGetUrl(user, Id));
    }
}
