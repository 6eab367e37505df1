using System.Globalization;
using Interview.Data.Questions;
using Interview.Questions;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Scenarios;
using Interview.Web.Library.Search;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Questions;

/// <summary>Finds a question's place in the list, the day, or the scenario that it was opened from.</summary>
public sealed partial class QuestionStep(QuestionBank bank)
{
    private SearchQuery? _query;
    private List<Question> _later = [];
    private TodayStep? _dayStep;
    private bool _asksConfidence;
    private ScenarioText? _scenario;

    [Parameter, EditorRequired] public required Question Question { get; set; }

    /// <summary>The title and details of a question by itself. A step has only the quiz's one-line heading.</summary>
    [Parameter, EditorRequired] public required RenderFragment Header { get; set; }

    /// <summary>Whether a step shows the header, too, because it has buttons.</summary>
    [Parameter] public bool KeepsHeader { get; set; }

    /// <summary>The learner's own links. A step has them under "More".</summary>
    [Parameter] public RenderFragment? Aside { get; set; }

    /// <summary>The URL of the list that the question was opened from.</summary>
    [SupplyParameterFromQuery] private string? List { get; set; }

    /// <summary>The place in that list. The URL has it, because answers can take earlier questions off it.</summary>
    [SupplyParameterFromQuery] private string? At { get; set; }

    /// <summary>The scenario that the question follows, with its settings.</summary>
    [SupplyParameterFromQuery] private string? Scenario { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    [Inject] private QuestionListReader Lists { get; set; } = null!;
    [Inject] private ITodayList Today { get; set; } = null!;
    [Inject] private CurrentLearner Learner { get; set; } = null!;

    private string Path => $"/questions/{Question.Id}";

    private bool IsInList => List is not null;

    private bool HasOwnBar => IsInList || _scenario is not null;

    private bool IsFramed => HasOwnBar || _dayStep is not null;

    private string ScenarioUrl => $"/scenarios/{Scenario}";

    /// <summary>Whether it looks like a quiz's question, with nothing around it.</summary>
    private bool IsPlain => IsFramed && !KeepsHeader;

    private int Number => ushort.TryParse(At, CultureInfo.InvariantCulture, out var number) ? Math.Max(1, +number) : 1;

    private int Count => Number + _later.Count;

    private string ListUrl => _query!.GetPageUrl(1);

    private string Heading
    {
        get
        {
            if (_scenario is not null)
            {
                return $"Check yourself · {ScenarioTitle.Parse(_scenario.Title).Name}";
            }

            var subject = bank.FindTopic(Question.Topic)?.Module.Title ?? "Your questions";
            return _dayStep is null ? subject : $"{_dayStep.Label} · {subject}";
        }
    }

    private string NextUrl
    {
        get
        {
            if (_later.Count == 0)
            {
                return ListUrl;
            }

            return IsInList ? QuestionUrls.GetInList(_later[0], _query!, Number + 1) : QuestionUrls.Get(_later[0]);
        }
    }

    private string NextText => _later.Count == 0 ? "Back to the list" : "Next question";

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        var slug = IsInList ? null : Scenario?.Split('?')[0];
        _scenario = bank.Scenarios.FirstOrDefault(scenario => scenario.Slug == slug);
        _dayStep = HasOwnBar ? null : await Today.FindStep(Path);
        _asksConfidence = _dayStep is not null && await Learner.GetState() is { Settings.AsksCertainty: true };
        var ownList = OwnQuestions.IsOwn(Question.Id) ? "?kept=mine" : QuestionUrls.GetListUrl(Question.Topic);
        var query = Lists.Parse(List ?? ownList);

        // Building a list is slow, and a question by itself shows Next only after an answer has been posted.
        if (IsInList || HttpMethods.IsPost(Context.Request.Method))
        {
            _later = (await Lists.Load(query)).ListAfter(Question.Id);
        }

        _query = query;
    }
}
