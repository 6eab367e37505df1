using System.Globalization;
using Interview.Data.Mocks;
using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Questions.Kinds.Open;
using Interview.Web.Library.Answering.Parts;
using Interview.Web.Library.Speaking;
using Interview.Web.Shared;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Speaking;

/// <summary>The ten-minute interview. Each answer is saved before the next question appears.</summary>
public sealed partial class SpeakGuidePage(
    ShortInterviews interviews, PracticeCards cards, VisitorAccounts visitors, NavigationManager navigation)
{
    private ShortInterviewState? _state;
    private string? _error;

    /// <summary>The topic's module.</summary>
    [Parameter]
    public required string Module { get; set; }

    /// <summary>The rest of the topic's slug.</summary>
    [Parameter]
    public required string Name { get; set; }

    [Inject]
    private ShortInterviewLoader Loader { get; set; } = null!;

    [Inject]
    private VisitorDay VisitorDay { get; set; } = null!;

    [Inject]
    private TimeProvider Time { get; set; } = null!;

    [CascadingParameter]
    private HttpContext Context { get; set; } = null!;

    /// <summary>The number of a finished interview to read again.</summary>
    [SupplyParameterFromQuery]
    private string? Number { get; set; }

    [SupplyParameterFromForm(Name = "step")]
    private string? StepKey { get; set; }

    /// <summary>When the page was opened, in seconds of Unix time.</summary>
    [SupplyParameterFromForm(Name = "opened")]
    private string? Opened { get; set; }

    [SupplyParameterFromForm(Name = "answer", FormName = "interview")]
    private string? Answer { get; set; }

    [SupplyParameterFromForm(Name = "option")]
    private string? Option { get; set; }

    [SupplyParameterFromForm(Name = RubricInput.PointsName)]
    private string[]? Points { get; set; }

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync() =>
        _state = await Loader.Load($"{Module}/{Name}", await VisitorDay.Day, FormText.ParseInt(Number));

    private Task Submit()
    {
        if (StepKey != _state!.Key)
        {
            return Reload();
        }

        return _state.Step switch
        {
            ShortInterviewStep.Opening or ShortInterviewStep.FollowUp => SaveText(),
            ShortInterviewStep.OpeningRating when _state.Opening is { } question => SavePoints(question),
            ShortInterviewStep.Summary => Save(new ShortInterview(_state.Topic.Slug, _state.Saved.Number + 1)),
            _ => SaveOption(Option ?? ""),
        };
    }

    private Task SaveOption(string option)
    {
        if (!_state!.Options.Contains(option, StringComparer.Ordinal))
        {
            return Reload();
        }

        return SaveAnswer(option, _state.IsMiss(option));
    }

    private async Task SaveText()
    {
        var typed = FormText.NormalizeLines(Answer).Replace('\t', ' ');
        var text = string.Concat(typed.Where(letter => letter == '\n' || !char.IsControl(letter))).Trim();
        if (text.Length > OpenQuestion.MaxLength)
        {
            _error = "That answer is too long. Please shorten it.";
            return;
        }

        await SaveAnswer(text.Length == 0 ? "(Said aloud.)" : text, isMissed: false);
    }

    private async Task SavePoints(OpenQuestion question)
    {
        var text = _state!.Saved.Find(ShortInterviewStep.Opening)!.Text;
        var submission = OpenQuestion.Submission(string.Join(',', Points ?? []), text);
        if (question.Read(submission).Response is { } response)
        {
            await cards.Answer(_state.Day!.User, question, submission, confidence: null);
            var pointsMade = question.Found(response).Length;
            var rating = FormattableString.Invariant($"I made {pointsMade} of {question.Rubric.Length} points");
            var isUnderHalf = pointsMade * 2 < question.Rubric.Length;
            await SaveAnswer(rating, isMissed: isUnderHalf);
        }
    }

    private Task SaveCheck(SessionItem item) => SaveAnswer(item.Answer?.Response ?? "", !item.IsCorrect);

    private Task SaveAnswer(string text, bool isMissed)
    {
        DateTimeOffset? openedAt = null;
        if (uint.TryParse(Opened, CultureInfo.InvariantCulture, out var seconds))
        {
            openedAt = DateTimeOffset.FromUnixTimeSeconds(seconds);
        }

        var answered = _state!.WithAnswer(text, isMissed);
        return Save(ShortInterviewTiming.TimeLastAnswer(answered, openedAt, Time.GetUtcNow()));
    }

    private async Task Save(ShortInterview interview)
    {
        var user = await Context.EnsureVisitor(visitors);
        if (!await interviews.TrySave(user, interview))
        {
            await Reload();
            return;
        }

        navigation.NavigateTo(SpokenQuestions.GetUrl(_state!.Topic));
    }

    private Task Reload()
    {
        DraftCleanupMiddleware.Keep(Context);
        navigation.NavigateTo(SpokenQuestions.GetUrl(_state!.Topic));
        return Task.CompletedTask;
    }
}
