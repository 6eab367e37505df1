using Interview.Mocks.Designs;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Simulation.Designs;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Designs;

/// <summary>The base class for the components that show a drawing's run.</summary>
public abstract class DrawingComponent : DeferredComponent
{
    private DrawingRun? _run;

    /// <summary>A mock that has a workload.</summary>
    [Parameter, EditorRequired] public required MockInterview Mock { get; set; }

    /// <summary>The whiteboard's JSON, with the answer and corrections.</summary>
    [Parameter, EditorRequired] public required string Drawing { get; set; }

    private protected DrawingRun Run => _run ??= SharedRun ?? DrawingRun.Create(Bank, Mock, Drawing);

    private protected MockWorkload Workload => Mock.Workload!;

    /// <summary>The boxes that the user can choose as a request's home.</summary>
    private protected IEnumerable<DesignBox> Homes =>
        Run.Model.Design.Boxes.Where(box => box is { SameAs: null, Kind: not BoxKind.Client });

    /// <summary>The drawing's run, if the page has already computed it.</summary>
    [CascadingParameter] private DrawingRun? SharedRun { get; set; }

    [Inject] private QuestionBank Bank { get; set; } = null!;

    /// <inheritdoc/>
    protected override void OnParametersSet() => _run = null;
}
