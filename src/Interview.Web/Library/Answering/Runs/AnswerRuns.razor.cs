using Interview.Data.Sessions;
using Interview.Playback.Answers;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Kinds.TrueFalse;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Answering.Runs;

/// <summary>Chooses the runs that a learner may see. Don't use it during an exam.</summary>
public sealed partial class AnswerRuns
{
    private static readonly string[] TryNames = ["Your 1st try", "Your 2nd try", "Your 3rd try"];

    private List<AnswerTab> _tabs = [];
    private int _selected;

    /// <summary>The question, with its tries so far.</summary>
    [Parameter, EditorRequired]
    public required SessionItem Item { get; set; }

    /// <summary>Whether the correct answer can be shown.</summary>
    [Parameter]
    public bool IsFinal { get; set; }

    private Question Question => Item.Question;

    private List<string> Tries => Item.Answer is { } last ? [.. Item.EarlierTries, last.Response] : [];

    private IEnumerable<int> TabOrder =>
        Question is ChoiceQuestion { Run.Options.IsEmpty: false } ? Item.OptionOrder : Enumerable.Range(0, _tabs.Count);

    private string PanelsKey => $"panels {IsFinal} {string.Join(' ', _tabs.Select(tab => tab.Response))}";

    private bool IsPrediction =>
        _tabs is [{ Text: null }] && Question is NumericQuestion or PredictQuestion or TrueFalseQuestion;

    /// <inheritdoc/>
    public override Task SetParametersAsync(ParameterView parameters) =>
        ReferenceEquals(parameters.GetValueOrDefault<SessionItem>(nameof(Item)), Item)
            ? Task.CompletedTask
            : base.SetParametersAsync(parameters);

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        var tries = Tries;
        var all = IsFinal || tries.Count > 0 ? AnswerTab.ListAll(Question, tries) : [];
        var misses = all.Where(tab => tab is { IsCorrect: false, Try: >= 0 }).OrderBy(tab => tab.Try).ToList();
        _tabs = IsFinal ? all : [.. misses.Where(tab => tab.Try == tries.Count - 1 && tab.Run?.Waits == false).Take(1)];

        // Open on a mistake that the learner ended on, or hasn't seen run.
        var opening = misses.Find(tab => tab.Try == tries.Count - 1 || tab.Run?.Waits == true);
        _selected = opening is null ? all.FindIndex(tab => tab.IsCorrect) : all.IndexOf(opening);
    }

    internal static string GetState(bool isCorrect) => isCorrect ? "right" : "wrong";

    private string GetTryName(int index) =>
        Item.EarlierTries.IsEmpty || index >= TryNames.Length ? "Your answer" : TryNames[index];

    private string GetStatus(AnswerTab tab) => tab switch
    {
        { IsCorrect: true } => "Correct",
        { Try: >= 0, Grade.Score: 0 } => GetTryName(tab.Try),
        { Grade.Score: > 0 } => "Not the best",
        _ => "Wrong",
    };
}
