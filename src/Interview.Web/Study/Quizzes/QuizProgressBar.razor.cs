using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Sessions;
using Interview.Web.Library.Answering;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Quizzes;

/// <summary>Shows the status of each question in a session.</summary>
public sealed partial class QuizProgressBar
{
    [Parameter, EditorRequired] public required QuizRun Run { get; set; }
    [Parameter, EditorRequired] public required TimeSpan? TimeLeft { get; set; }
    [Parameter] public EventCallback<int> Go { get; set; }

    private (ImmutableArray<SessionItem> Items, int Index, TimeSpan? TimeLeft) _shown;
    private bool _isNew;

    private string Counter =>
        Run.IsExam ? $"{Run.Answered} of {Run.Length} answered" : SessionText.FormatPosition(Run.Session, Run.Index);

    protected override void OnParametersSet()
    {
        var now = (Run.Session.Items, Run.Index, TimeLeft);
        _isNew = now != _shown;
        _shown = now;
    }

    /// <summary>The bar has a button for every question, and most clicks change none of them.</summary>
    protected override bool ShouldRender() => _isNew;

    private static bool IsOpen(SessionItem item) => item is { IsSettled: false, CanBeAnswered: true };

    private string GetState(SessionItem item) => (item.Answer, Run.IsExam) switch
    {
        (null, true) => item.IsFlagged ? "flagged" : "open",
        (_, true) => item.IsFlagged ? "flagged-answered" : "answered",
        _ => AnswerVerdict.GetState(item),
    };

    private string GetLabel(SessionItem item) =>
        $"{SessionText.FormatNumber(Run.Session, item.Index)}, {Describe(item)}";

    private string Describe(SessionItem item) => GetState(item) switch
    {
        "open" => "not answered",
        "flagged" => "not answered, flagged",
        "flagged-answered" => "answered, flagged",
        "right" => "correct",
        "part" or "wrong" => "missed",
        var state => state,
    };

    internal static string FormatSeconds(TimeSpan left) =>
        Math.Max(0, Math.Ceiling(left.TotalSeconds)).ToString(CultureInfo.InvariantCulture);
}
