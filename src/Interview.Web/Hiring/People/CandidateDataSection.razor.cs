using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.People;
using Interview.Playback.Formatting;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.People;

/// <summary>Says how long a person's data is kept, and offers to export or delete all of it.</summary>
public sealed partial class CandidateDataSection(LiveInterviews interviews)
{
    // Interviews without a test have no settings page, so their date is changed here.
    private Assessment? _interviewRecords;

    /// <summary>The team.</summary>
    [Parameter, EditorRequired] public required Team Team { get; set; }

    /// <summary>The person.</summary>
    [Parameter, EditorRequired] public required CandidateProfile Profile { get; set; }

    /// <summary>The URL of the candidate's page.</summary>
    [Parameter, EditorRequired] public required string PageUrl { get; set; }

    [SupplyParameterFromForm(Name = "keep", FormName = "deletion-date")] private string? Keep { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    private bool CanCurate => Team.Role.Allows(TeamRight.Curate);

    private bool IsPosted =>
        Context.Request.IsPostOf("deletion-date")
        || Context.Request.IsPostOf(DeleteCandidateForm.GetName(Profile.Main.Id));

    private bool HasResults => Profile.Records.Any(record => record.HasResult);

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        if (CanCurate && Profile.Records.FirstOrDefault(record => record.TestTitle is null) is { } latest)
        {
            _interviewRecords = await interviews.FindRecords(Context.GetMemberId(), Team.Id, latest.Assessment);
        }
    }

    private static string DescribeContents(CandidateRecord record)
    {
        if (record.TestTitle is null)
        {
            return "Name and interviews";
        }

        var test = $"Name and answers for “{record.TestTitle}”";
        var count = record.InterviewCount;
        return count == 0 ? test : $"{test}, and {Numbers.Pluralize(count, "interview")}";
    }

    private async Task<Result<NextPage>> SaveDate(Assessment records)
    {
        // Invalid input becomes a date in the past, which is refused.
        var date = LocalTimeInput.Parse(Keep) ?? DateTimeOffset.MinValue;
        var result = await interviews.SetDeletionDate(Context.GetMemberId(), Team.Id, records.Id, date);
        if (result.Refusal is TeamRefusal.InvalidTerms)
        {
            var closing = TimeText.FormatDateTime(records.Terms.ClosesAt);
            return new Refusal.Invalid($"Choose a future date after {closing}.");
        }

        return result.ThenShow(PageUrl);
    }
}
