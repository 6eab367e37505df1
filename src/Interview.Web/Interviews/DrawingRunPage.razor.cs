using Interview.Data.Mocks;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Interview.Playback.Drawing;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Web.Interviews.Report;
using Interview.Web.Library.Designs;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Interviews;

/// <summary>A whiteboard above its run.</summary>
public sealed partial class DrawingRunPage
{
    /// <summary>The mock of a challenge.</summary>
    [Parameter] public string? Slug { get; set; }

    /// <summary>The session whose drawing is copied.</summary>
    [Parameter] public Guid? Id { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [Inject] private MockSessions Sessions { get; set; } = null!;
    [Inject] private MockReportBuilder Reports { get; set; } = null!;
    [Inject] private QuestionBank Bank { get; set; } = null!;
    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private MockInterview? _mock;
    private string? _drawing;
    private bool _isLoaded;

    private bool IsOffered => _mock?.Workload is { } workload && (Id is not null || workload.HasChallenge);

    private string Title => Id is null ? "Grow it from one server" : "Run a copy of your drawing";

    private string Lead => Id is null ? Goal : "Edit it freely. Your report doesn't change.";

    private string Goal => "More machines alone won't do. Change the design until it survives a failure, and carries "
        + $"the peak even in the worst case. You have {Budget}.";

    private string Budget => Prose.FormatCount(_mock!.Workload!.Workload.Budget, "machine");

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        var report = await LoadReport(Context.RequestAborted);
        _drawing = report?.GetDocumentText(MockDocument.Board);
        _mock = Bank.Mocks.FirstOrDefault(mock => mock.Slug == (Slug ?? report?.Mock.Slug));
        _isLoaded = true;
        if (_mock is not null && !IsOffered)
        {
            Navigation.NavigateTo(DesignUrls.GetPageUrl(_mock), replace: true);
        }
    }

    private async Task<MockReport?> LoadReport(CancellationToken cancel)
    {
        if (Id is not { } id)
        {
            return null;
        }

        var session = await Sessions.Find(Context.User.GetVisitorId(), id, cancel);
        return session is { ShowsReport: true } ? await Reports.Build(session, cancel) : null;
    }

    private string GetParentUrl(MockInterview mock) =>
        Id is { } id ? MockReportPage.GetUrl(id) : DesignUrls.GetPageUrl(mock);
}
