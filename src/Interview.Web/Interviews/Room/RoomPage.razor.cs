using Interview.Data.Mocks;
using Interview.Data.Partners;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Web.Interviews.Report;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Interviews.Room;

/// <summary>The room of a mock interview.</summary>
public sealed partial class RoomPage
{
    /// <summary>The interview.</summary>
    [Parameter] public Guid Id { get; set; }

    /// <summary>The number of the last event that the page has received. Only later events are sent.</summary>
    [SupplyParameterFromQuery] public string? After { get; set; }

    /// <summary>Set if the user stays in the partner queue during this session.</summary>
    [SupplyParameterFromQuery] public string? Line { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    [Inject] private QuestionBank Bank { get; set; } = null!;

    [Inject] private MockDocuments Documents { get; set; } = null!;

    [Inject] private MockSessions Sessions { get; set; } = null!;

    [Inject] private Matches Matches { get; set; } = null!;

    [Inject] private TimeProvider Time { get; set; } = null!;

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private MockSession? _session;
    private MockInterview? _mock;
    private MockState? _state;
    private MatchView? _match;
    private MockTimes _times = null!;
    private IReadOnlyDictionary<MockDocument, DocumentText> _documents = null!;

    private string Url => RoomEndpoints.GetUrl(Id);

    private bool IsWaitingForPartner => Line is not null && _session is { IsAlone: true, IsEnded: false };

    private bool CanUseVoice =>
        _session is { Role: MockRole.Candidate, IsEnded: false, IsAlone: false };

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        var user = Context.User.GetVisitorId();
        _session = await Sessions.Find(user, Id, Context.RequestAborted);
        if (_session is null)
        {
            return;
        }

        if (_session.FrozenReport is not null)
        {
            Navigation.NavigateTo(MockReportPage.GetUrl(Id));
            return;
        }

        _documents = await Documents.Load(_session, cancel: Context.RequestAborted);
        _state = MockState.Of(Bank, _session, _documents);
        _mock = _state?.Mock;
        _times = MockTimes.Compute(_session, Time.GetUtcNow());
        if (_session is { HasSteps: false, Match: { } match })
        {
            _match = await Matches.Find(user!.Value, match);
        }
    }

    private static int GetLatestEventNumber(MockSession session) => session.Events.LastOrDefault()?.Number ?? 0;

    private static string GetTitle(MockInterview mock, MockSession session) =>
        session.KnowsTask ? mock.Title : "Mock interview";

    private DocumentText GetDocument(MockDocument kind) =>
        _documents.GetValueOrDefault(kind) ?? new DocumentText("", Number: 0);
}
