using System.Globalization;
using Interview.Data.Learning;
using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Search;
using Interview.Web.Library.Topics;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Questions;

/// <summary>Finds a question's place in the list, the topic, or the day that it was opened from.</summary>
public sealed partial class QuestionStep(QuestionBank bank, AnswerLog log, TimeProvider time)
{
    private SearchQuery? _query;
    private List<Question> _later = [];
    private TodayStep? _step;
    private bool _asksConfidence;
    private CardAnswer? _answered;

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

    /// <summary>The topic whose step Answer the question is part of.</summary>
    [SupplyParameterFromQuery(Name = TopicUrls.TopicKey)]
    private string? Topic { get; set; }

    /// <summary>When the learner began this round of questions, in Unix milliseconds. By default, today.</summary>
    [SupplyParameterFromQuery]
    private string? Since { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    [Inject] private QuestionListReader Lists { get; set; } = null!;
    [Inject] private ITodayList Today { get; set; } = null!;
    [Inject] private CurrentLearner Learner { get; set; } = null!;

    private string Path => $"/questions/{Question.Id}";

    private bool IsInList => List is not null;

    private bool IsFramed => IsInList || _step is not null;

    private string AgainUrl => $"{Path}?since={time.GetUtcNow().ToUnixTimeMilliseconds()}";

    private DateTimeOffset? SinceTime =>
        long.TryParse(Since, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
            ? DateTimeOffset.FromUnixTimeMilliseconds(Math.Min(milliseconds, time.GetUtcNow().ToUnixTimeMilliseconds()))
            : null;

    /// <summary>Whether it looks like a quiz's question, with nothing around it.</summary>
    private bool IsPlain => IsFramed && !KeepsHeader;

    private int Number => ushort.TryParse(At, CultureInfo.InvariantCulture, out var number) ? Math.Max(1, +number) : 1;

    private int Count => Number + _later.Count;

    private string ListUrl => _query!.GetPageUrl(1);

    private string Heading
    {
        get
        {
            var topic = bank.FindTopic(Question.Topic);
            var title = topic?.Title ?? "Your questions";
            return _step switch
            {
                null => topic?.Subject.Title ?? title,
                { IsSecondTry: true } => $"{title} · Once more, without a score",
                { IsInVisit: true } => title,
                _ => $"Answer · {title}",
            };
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

            return IsInList
                ? QuestionUrls.GetInList(_later[0], _query!, Number + 1, SinceTime)
                : QuestionUrls.Get(_later[0]);
        }
    }

    private string NextText => _later.Count == 0 ? "Back to the list" : "Next question";

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        if (!IsInList)
        {
            _step = Topic == Question.Topic ? new TodayStep(IsDone: false) : await Today.FindStep(Path);
        }

        var state = await Learner.GetState();
        _asksConfidence = state is { Settings.AsksConfidence: true };
        // The day can ask again what was answered before its plan was made.
        var isStillAsked = Topic != Question.Topic && _step is { IsDone: false, IsInVisit: false };
        if (state is { HasAnswers: true } && !isStillAsked)
        {
            _answered = await FindAnswer(state.User);
        }

        var ownList = OwnQuestions.IsOwn(Question.Id) ? "?kept=mine" : $"?topic={Question.Topic}";
        var query = Lists.Parse(List ?? ownList);

        // Building a list is slow. A step has its own Next, and a question by itself has one only after an answer.
        if (IsInList || (_step is null && (_answered is not null || HttpMethods.IsPost(Context.Request.Method))))
        {
            _later = (await Lists.Load(query)).ListAfter(Question.Id);
        }

        _query = query;
    }

    /// <summary>Finds the answer that a reload or Back shows again, so that its key can't just be picked.</summary>
    private async Task<CardAnswer?> FindAnswer(Guid user)
    {
        // Two days cover today in any time zone.
        var start = SinceTime ?? time.GetUtcNow().AddDays(-2);
        if (await log.FindLatestOnCard(user, Question, start) is not var (response, hints, at))
        {
            return null;
        }

        var isCurrent = SinceTime is { } since
            ? at.ToUnixTimeMilliseconds() > since.ToUnixTimeMilliseconds()
            : TimeText.ToStudyDay(at) == TimeText.ToStudyDay(time.GetUtcNow());
        return isCurrent ? new CardAnswer(response.Length == 0 ? null : response, hints) : null;
    }
}
