using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Leaks;
using Interview.Questions;
using Interview.Questions.Kinds;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Reports;

public sealed partial class AnswerItem
{
    private ModelAnswerMatch? _match;
    private string? _response;
    private Grade? _grade;

    [Parameter, EditorRequired] public required AttemptItem Item { get; set; }
    [Inject] private ModelAnswerMatches Matches { get; set; } = null!;

    private string State => Item.Score switch { null => "part", >= 1 => "right", > 0 => "part", _ => "wrong" };

    private string IconName => State switch { "right" => "check", "part" => "part", _ => "cross" };

    private string ResultLabel => Item switch
    {
        { IsLeftOut: true } => "Excluded",
        { Response: null, Uncounted.Late: not null } => "Arrived late",
        { Response: null } => "Not answered",
        { IsBeingJudged: true } => "Being judged",
        { Score: null } => "Needs grading",
        { Score: >= 1 } => "Correct",
        { Score: > 0 } => "Partly correct",
        _ => "Missed",
    };

    protected override void OnParametersSet()
    {
        _match = Matches.Find(Item);
        _response = Item.Response is null ? null : Item.Question.Read(Item.Response).Response;
        _grade = Item.Feedback;
    }

    private List<ChoiceOption> ListUnchosen()
    {
        // Lettered options are all listed above the answer.
        if (Item.Question is not ChoiceQuestion { KeepsOrder: false } choice)
        {
            return [];
        }

        var chosen = _response?.Split(',') ?? [];
        return [.. choice.Options.Where((_, index) => !chosen.Contains($"{index}", StringComparer.Ordinal))];
    }

    private string GetAnswerHtml()
    {
        if (_response is not null)
        {
            return Item.Question.Describe(_response).Html;
        }

        return Item.Response is null ? "none" : "It can't be read.";
    }
}
