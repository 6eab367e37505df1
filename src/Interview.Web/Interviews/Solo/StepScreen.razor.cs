using Interview.Mocks.Solo;
using Interview.Playback.Formatting;
using Interview.Web.Interviews.Report;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Interviews.Solo;

/// <summary>The frame of a solo round's step.</summary>
public sealed partial class StepScreen
{
    /// <summary>The step's question.</summary>
    [Parameter, EditorRequired] public required string Heading { get; set; }

    /// <summary>The prompt and the fields.</summary>
    [Parameter] public RenderFragment? Question { get; set; }

    /// <summary>An element with the class <c>answer-panel</c>.</summary>
    [Parameter] public RenderFragment? Panel { get; set; }

    /// <summary>The buttons for answering. Once there's feedback, Next replaces them.</summary>
    [Parameter] public RenderFragment? Actions { get; set; }

    /// <summary>Whether the screen shows feedback, during which the clock stands still.</summary>
    [Parameter] public bool HasFeedback { get; set; }

    /// <summary>Whether the buttons stay beside the feedback, for another try.</summary>
    [Parameter] public bool KeepsActions { get; set; }

    /// <summary>The text behind the Hint button, if any.</summary>
    [Parameter] public string? Hint { get; set; }

    /// <summary>The space-separated names of the fields that are saved as they change, if any.</summary>
    [Parameter] public string? DraftFields { get; set; }

    [SupplyParameterFromQuery] private string? Refusal { get; set; }

    /// <summary>Set if the user stays in the partner queue, which each step has to pass on.</summary>
    [SupplyParameterFromQuery] private string? Line { get; set; }

    [CascadingParameter] private StepState State { get; set; } = null!;

    private string RenderKey { get; } = Guid.NewGuid().ToString("n");

    private Guid SessionId => State.Round.Session.Id;

    private string ActionUrl => SoloEndpoints.GetActionUrl(SessionId) + (Line is null ? "" : "?line=yes");

    private string QuestionKey => $"{State.Step.Id} {Heading}";

    private bool ShowsHint => Hint is not null && !HasFeedback;

    private bool IsLastStep => State.Solo.ActiveSteps[^1].Step == State.Step;

    private string Kicker
    {
        get
        {
            var steps = State.Solo.Steps.Where(other => other.Section == State.Section);
            var indexes = steps.Select(other => other.Step.Index).Distinct().ToList();
            var position = indexes.Count > 1 ? $", {indexes.IndexOf(State.Step.Index) + 1} of {indexes.Count}" : "";
            return $"{State.Round.Mock.Title} · {State.Section}{position}";
        }
    }

    private StepState? NextInSection => State.Solo.Steps
        .SkipWhile(other => other.Step != State.Step)
        .Skip(1)
        .Where(SectionSummary.CanReopen)
        .FirstOrDefault(other => SectionSummary.GetName(other) == SectionSummary.GetName(State));

    private string NextUrl => NextInSection is { } next
        ? SoloEndpoints.GetStepUrl(SessionId, next.Step)
        : MockReportEndpoints.GetUrl(SessionId);

    private string? Notice => FormText.ParseEnum<StepRefusal>(Refusal) switch
    {
        StepRefusal.NoChoice => "Choose an answer first.",
        StepRefusal.EmptyBoard => "The board is empty. Draw a few boxes, and connect them with arrows.",
        StepRefusal.UnreadableEstimate =>
            "We can't read the marked estimate, so nothing was checked. Type one number or formula, in its unit.",
        StepRefusal.TooLong => $"Shorten it to {Numbers.FormatCount(StepHandler.MaxTextLength)} characters.",
        StepRefusal.TooManyQuestions => $"You can ask up to {ClarifyStep.MaxQuestions} questions.",
        _ => null,
    };
}
