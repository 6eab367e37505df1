using System.Collections.Immutable;
using Interview.Data.Teams.Sets;
using Interview.Questions;
using Interview.Web.Hiring.Reports;
using Interview.Web.Library.Search;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.Sets.Picking;

/// <summary>Finds, previews, and selects questions. The selection lasts across searches and pages.</summary>
public sealed partial class QuestionPickerDialog(QuestionBank bank, IScrollManager scroll)
{
    private const int PageSize = 25;

    private readonly List<Question> _selected = [];
    private QuestionFilter _filter = null!;
    private QuestionCatalog _catalog = null!;
    private ImmutableArray<SelectOption> _topics = [];
    private ImmutableArray<SelectOption> _kinds = [];
    private List<Question> _matches = [];
    private Question? _previewed;
    private string _text = "";
    private int _page;

    /// <summary>What the picker is opened for.</summary>
    [Parameter, EditorRequired]
    public required PickerRequest Request { get; set; }

    /// <summary>The team's published questions, and the reserved ones if it gets them.</summary>
    [Parameter, EditorRequired]
    public required ImmutableArray<Question> Own { get; set; }

    [CascadingParameter]
    private IMudDialogInstance Dialog { get; set; } = null!;

    [Inject]
    private BankSearch SiteSearch { get; set; } = null!;

    private ImmutableArray<string> SelectedIds => [.. _selected.Select(question => question.Id)];

    private string? SelectionLabel =>
        _selected.Count == 0 ? null : PluralText.Format(_selected.Count, "question", "questions");

    private List<Question> PageQuestions => [.. _matches.Skip(_page * PageSize).Take(PageSize)];

    private bool IsPageSelected
    {
        get => _matches.Count > 0 && PageQuestions.TrueForAll(_selected.Contains);
        set => PageQuestions.ForEach(question => Select(question, value));
    }

    /// <summary>Opens the picker. Returns the selected IDs, or none if it's canceled.</summary>
    internal static async Task<ImmutableArray<string>> Show(
        IDialogService dialogs, PickerRequest request, ImmutableArray<Question> own)
    {
        var parameters = new DialogParameters { [nameof(Request)] = request, [nameof(Own)] = own };
        var options = new DialogOptions { MaxWidth = MaxWidth.Large, FullWidth = true };
        var dialog = await dialogs.ShowAsync<QuestionPickerDialog>(request.Title, parameters, options);
        var result = await dialog.Result;
        return result is { Data: ImmutableArray<string> ids } ? ids : [];
    }

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        _catalog = new QuestionCatalog(bank, SiteSearch, Own);
        _filter = new QuestionFilter(bank);
        _topics = _filter.ListTopics(Own);
        _kinds = QuestionFilter.ListKinds(_catalog.All);
        _matches = FindMatches();
    }

    private List<Question> FindMatches() => [.. _catalog.Search(_text).Where(_filter.Matches).Where(Request.CanPick)];

    private Task Search()
    {
        _matches = FindMatches();
        _page = 0;
        return ScrollToTop();
    }

    private async Task ScrollToTop() => await scroll.ScrollToTopAsync(".picker .mud-table-container");

    private void Select(Question question, bool isSelected)
    {
        _selected.Remove(question);
        if (isSelected)
        {
            _selected.Add(question);
        }
    }

    private void Preview(Question question) => _previewed = question;

    private string GetRowClass(Question question, int index) => question.Id == _previewed?.Id ? "previewed" : "";

    private string Describe(Question question) =>
        $"{SetQuestionLabels.GetKindAndLevel(question)} · {bank.GetTopicName(question.GetTopicForTeam())}";
}
