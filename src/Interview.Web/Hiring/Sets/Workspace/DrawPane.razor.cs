using Interview.Data.Hiring.Sets;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Sets.Workspace;

/// <summary>A draw's filters, and the questions that they take.</summary>
public sealed partial class DrawPane(QuestionBank bank)
{
    private const int PageSize = 50;
    private const string PublicAdvice = "You can also include public questions.";

    private int _shownCount = PageSize;

    [Parameter, EditorRequired] public required SetRow Row { get; set; }

    [Parameter, EditorRequired] public required DrawnPart Draw { get; set; }

    [CascadingParameter] private SetWorkspaceState State { get; set; } = null!;

    /// <summary>An older draw gets today's rules when its filters change.</summary>
    private DrawnPart Editable => Draw with { UsesTeamPool = true, TakesPublic = Draw.TakesPublic || Row.IsPublic };

    private SetFault? Fault =>
        State.Check.Faults.FirstOrDefault(fault => fault.Section == Row.Section && fault.Part == Row.Index);

    private string PublicLabel
    {
        get
        {
            var pool = State.Questions.ListPool(Editable with { TakesPublic = true }, State.Set);
            return $"Include {Numbers.Pluralize(pool.Count(SnapshotItem.IsAnswerPublic), "public question")}";
        }
    }

    /// <summary>The draw's own topic stays in the list even if no question has it anymore.</summary>
    private IEnumerable<SelectOption> ListTopics() => DrawOptions.ListTopics(bank, State.Questions.Own)
        .Append(new SelectOption(Draw.Topic, Draw.Topic))
        .DistinctBy(option => option.Value, StringComparer.Ordinal);

    private string DescribePool() => string.Join(", ", Row.Pool
        .CountBy(question => question.GetVisibility())
        .Select(entry => $"{entry.Value} {SetQuestionLabels.GetVisibility(entry.Key).ToLowerInvariant()}"));

    private Task Change(DrawnPart draw) => State.Change(State.Set.Replace(Row, draw));

    private Task SetCount(int count) => Change(Draw with { Count = Math.Clamp(count, 1, SelectionSets.MaxQuestions) });

    private Task SetMinLevel(int level) => Change(Editable with { From = level, To = Math.Max(level, Draw.To) });

    private Task SetMaxLevel(int level) => Change(Editable with { From = Math.Min(level, Draw.From), To = level });
}
