using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Practice;
using Interview.Questions;
using Interview.Web.Library.Answering;
using Interview.Web.Library.Answering.Parts;
using Interview.Web.Library.Speaking;
using Interview.Web.Shared;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Questions;

/// <summary>Handles a standalone question's form. Only the first try is saved, because it decides the status.</summary>
public sealed partial class PracticeCard(PracticeCards cards, VisitorAccounts visitors, TimeProvider time)
{
    private readonly List<string> _tries = [];
    private SessionItem _item = null!;
    private string _draft = "";
    private string _points = "";
    private bool _isComparing;
    private QuizNotice? _notice;
    private Guid? _learner;

    /// <summary>The question to answer.</summary>
    [Parameter, EditorRequired]
    public required Question Question { get; set; }

    /// <summary>The time limit in seconds for answering an open question aloud.</summary>
    [Parameter]
    public int Seconds { get; set; } = 120;

    /// <summary>The content above the question, such as its title.</summary>
    [Parameter]
    public RenderFragment? Header { get; set; }

    /// <summary>The content below the options.</summary>
    [Parameter]
    public RenderFragment? Aside { get; set; }

    /// <summary>The learner's own links, at the end of "More".</summary>
    [Parameter]
    public RenderFragment? Links { get; set; }

    /// <summary>The buttons shown after an answer.</summary>
    [Parameter]
    public RenderFragment<SessionItem>? NextActions { get; set; }

    /// <summary>Whether to ask how confident the learner is.</summary>
    [Parameter]
    public bool AsksConfidence { get; set; }

    /// <summary>The first try that's already stored, as a canonical response, if the card should show it.</summary>
    [Parameter]
    public CardAnswer? Answered { get; set; }

    [CascadingParameter]
    private HttpContext Context { get; set; } = null!;

    [SupplyParameterFromForm(FormName = "practice", Name = "content")]
    private string? ContentHash { get; set; }

    [SupplyParameterFromForm(FormName = "practice", Name = "answer")]
    private string[]? Parts { get; set; }

    [SupplyParameterFromForm(FormName = "practice", Name = RubricInput.PointsName)]
    private string[]? Points { get; set; }

    [SupplyParameterFromForm(FormName = "practice", Name = CheckRow.OtherWayName)]
    private string[]? OtherWay { get; set; }

    [SupplyParameterFromForm(FormName = "practice", Name = RubricInput.ComparedName)]
    private string? Compared { get; set; }

    [SupplyParameterFromForm(FormName = "practice", Name = "tried")]
    private string[]? Tried { get; set; }

    [SupplyParameterFromForm(FormName = "practice", Name = "hints")]
    private string? Hints { get; set; }

    [SupplyParameterFromForm(FormName = "practice", Name = "help")]
    private string? Help { get; set; }

    [SupplyParameterFromForm(FormName = "practice", Name = "certainty")]
    private string? ConfidenceText { get; set; }

    private Confidence? Confidence => FormText.ParseInt(ConfidenceText) is int level and >= 1 and <= 3
        ? (Confidence)level
        : null;

    private bool SavesDraft => !_item.IsSettled && TypedAnswers.IsTyped(Question);

    private QuestionCardState Card => new(_item, HasCompared: _isComparing) { Learner = _learner };

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        _item = QuestionCardState.CreateItem(Question);
        _learner = Context.User.GetVisitorId();

        // A form with a later try lists the earlier ones itself.
        if (Answered is not { } answered || Tried is { Length: > 0 })
        {
            return;
        }

        _item = _item with { Hints = answered.Hints, IsSettled = answered.Text is null };
        if (answered.Text is not null)
        {
            _item = _item.WithTry(answered.Text, time.GetUtcNow());
            _draft = Card.InputValue;
            _points = Card.CheckedPoints;
            _tries.Add(_draft);
        }
    }

    private async Task<Result<NextPage>> Submit()
    {
        if (ContentHash != Question.ContentHash)
        {
            _notice = QuizNotice.CreateWarning(
                "This question has changed since you opened it. Please answer the new version.");
        }
        else if (!_item.IsAnswered) // Another tab, or an earlier try of this press, may have answered it.
        {
            await AnswerOrGetHelp();
        }

        StateHasChanged();
        return NextPage.InPlace;
    }

    private async Task AnswerOrGetHelp()
    {
        RestoreHintsAndTries();

        // The form lists its own tries, so it can claim more than are allowed.
        if (_item.IsSettled)
        {
            _draft = Card.InputValue;
            return;
        }

        _draft = AnswerParts.Combine(Question, Parts ?? []);
        switch (Help)
        {
            case "hint" when Card.HasHint:
                _item = _item with { Hints = _item.Hints + 1 };
                break;
            case "reveal":
                await Reveal();
                break;
            case not "hint":
                _notice = await Check();
                break;
        }

        _draft = Card.DeselectRuledOut(_draft);
        if (_item.IsSettled)
        {
            await DraftCleanupMiddleware.Clear(Context);
        }
    }

    private void RestoreHintsAndTries()
    {
        var hintCount = Math.Clamp(FormText.ParseInt(Hints) ?? 0, 0, PracticeSessions.MaxHints);
        _item = _item with { Hints = hintCount };
        foreach (var tried in (Tried ?? []).Take(Question.MaxTries - 1))
        {
            AddTry(new AnswerTry(Card, tried, _points));
        }
    }

    private async Task Reveal()
    {
        if (_item.Answer is null)
        {
            await Save(submitted: null);
        }

        _item = _item with { IsSettled = true };
        _draft = Card.InputValue;
    }

    private async Task<QuizNotice?> Check()
    {
        _points = string.Join(',', (Points ?? []).Union(OtherWay ?? [], StringComparer.Ordinal));
        var attempt = new AnswerTry(Card with { HasCompared = Compared is not null }, _draft, _points);
        var notice = AddTry(attempt);
        _isComparing = notice == QuizNotice.ConfirmPoints;
        if (notice is null && _tries.Count == 1)
        {
            await Save(attempt.Submission);
        }
        else if (_isComparing)
        {
            // Nothing is saved yet, but a model hears an answer only from a known learner.
            _learner ??= await Context.EnsureVisitor(visitors);
        }

        return notice;
    }

    /// <summary>Grades a try, or returns why it doesn't count as one.</summary>
    private QuizNotice? AddTry(AnswerTry attempt)
    {
        if (attempt.Validate() is { } notice)
        {
            return notice;
        }

        _tries.Add(attempt.Draft);
        _item = _item.WithTry(Question.Read(attempt.Submission).Response!, time.GetUtcNow());
        return null;
    }

    private async Task Save(string? submitted)
    {
        var learner = await Context.EnsureVisitor(visitors);
        _learner = learner;
        var confidence = submitted is null ? null : Confidence;
        var answer = new CardAnswer(submitted, _item.Hints, confidence, Context.Request.FindPressId(learner));
        await cards.Answer(learner, Question, answer);
    }
}
