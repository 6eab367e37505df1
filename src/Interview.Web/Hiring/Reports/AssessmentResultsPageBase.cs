using Interview.Data.Hiring.Assessing;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Reports;

/// <summary>The base class for pages about an assessment's results.</summary>
public abstract class AssessmentResultsPageBase : TeamPage
{
    /// <summary>The assessment's id.</summary>
    [Parameter]
    public Guid AssessmentId { get; set; }

    /// <summary>The assessment, or null if the team has no such assessment.</summary>
    protected Assessment? Assessment { get; private set; }

    /// <summary>The assessment's base URL.</summary>
    protected string Address => $"{TeamUrl}/assessments/{AssessmentId}";

    [Inject]
    private Assessments Assessments { get; set; } = null!;

    /// <inheritdoc/>
    protected sealed override async Task LoadData()
    {
        Assessment = await Assessments.Find(User, Id, AssessmentId);
        if (Assessment is not null)
        {
            await LoadResults();
        }
    }

    /// <summary>Loads the assessment data that the page shows.</summary>
    protected abstract Task LoadResults();
}
