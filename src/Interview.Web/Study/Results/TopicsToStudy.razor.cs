using Interview.Data.Sessions;
using Interview.Practice.Coaching;
using Interview.Web.Shared.Forms;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Results;

/// <summary>Finds the topics that a session missed, and which of them are in the learner's plan.</summary>
public sealed partial class TopicsToStudy
{
    private const int MaxNamedTopics = 3;

    private List<string> _missed = [];

    /// <summary>The missed topics that are in the plan.</summary>
    private List<string> _inPlan = [];

    /// <summary>The missed topics that the learner took out of the plan.</summary>
    private List<string> _removedFromPlan = [];

    [Parameter, EditorRequired] public required SessionResult Result { get; set; }

    /// <summary>The link to the plan, or to today's plan.</summary>
    [Parameter, EditorRequired] public required RenderFragment ChildContent { get; set; }

    [CascadingParameter] private DailyPlan? Day { get; set; }

    [SupplyParameterFromForm(FormName = "missed-topics", Name = "change")] private string? Chosen { get; set; }

    [Inject] private PlanLogWriter Log { get; set; } = null!;

    private Session Session => Result.Session;

    private bool IsRemoved => _inPlan.Count == 0 && _removedFromPlan.Count > 0;

    /// <summary>The topics that the button adds to the plan again, or takes out of it.</summary>
    private List<string> TopicsToChange => IsRemoved ? _removedFromPlan : _inPlan;

    private bool CanChangePlan => Day is { HasSchedule: true } && TopicsToChange.Count > 0;

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        var missedTopics = Session.Items.Where(item => item.WasMissed).Select(item => item.Question.Topic);
        _missed = [.. missedTopics.Distinct(StringComparer.Ordinal)];
        if (Day is null)
        {
            _inPlan = [];
            _removedFromPlan = [];
            return;
        }

        var closedTopics = Day.History.Deeds.Where(action => action.Kind == StudyActionKind.Closed)
            .Select(action => action.Subject);
        _inPlan = [.. Day.Coached.Queue.Missed.Intersect(_missed, StringComparer.Ordinal)];
        _removedFromPlan = [.. closedTopics.Intersect(_missed, StringComparer.Ordinal)];
    }

    private async Task<Result<NextPage>> Change()
    {
        if (Day is not null && Chosen == "close")
        {
            await Log.RecordActivity(Day, StudyActionKind.Closed, _inPlan);
        }
        else if (Day is not null)
        {
            await Log.Undo(Day, StudyActionKind.Closed, _removedFromPlan);
        }

        return NextPage.Same;
    }
}
