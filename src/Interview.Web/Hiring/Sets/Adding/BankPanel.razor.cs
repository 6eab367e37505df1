using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Questions;
using Interview.Web.Library.Search;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Sets.Adding;

/// <summary>Finds, previews, and selects questions. The selection lasts across searches.</summary>
public sealed partial class BankPanel(QuestionBank bank)
{
    private const int PageSize = 25;

    private QuestionFilter _filter = null!;
    private QuestionCatalog _catalog = null!;
    private ImmutableArray<SelectOption> _topics = [];
    private ImmutableArray<SelectOption> _kinds = [];
    private List<Question> _matches = [];
    private Question? _previewed;
    private string _text = "";
    private int _shownCount;

    [Parameter, EditorRequired] public required AddRequest Request { get; set; }

    [Parameter, EditorRequired] public required AddDraft Draft { get; set; }

    [Parameter] public EventCallback Changed { get; set; }

    [Parameter] public EventCallback<DrawnPart> DrawAdded { get; set; }

    [Inject] private BankSearch SiteSearch { get; set; } = null!;

    private IEnumerable<Question> Shown => _matches.Take(_shownCount);

    private Question? Previewed => _previewed ?? Draft.Picked.FindLast(_matches.Contains) ?? _matches.FirstOrDefault();

    private bool AreAllPicked => _matches.Count > 0 && Shown.All(Draft.Picked.Contains);

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        _catalog = new QuestionCatalog(bank, SiteSearch, Request.Own);
        _filter = new QuestionFilter(bank) { Topic = Request.Topic };
        _topics = DrawOptions.ListTopics(bank, Request.Own);
        _kinds = QuestionFilter.ListKinds(_catalog.All);
        Search();
    }

    private void Search()
    {
        _matches = [.. _catalog.Search(_text).Where(_filter.Matches).Where(Request.CanPick!)];
        _shownCount = PageSize;
        _previewed = null;
    }

    private Task AddDraw()
    {
        var draw = _filter.CreateDraw();
        return DrawAdded.InvokeAsync(draw with { Count = Math.Clamp(_matches.Count(draw.Matches), 1, draw.Count) });
    }

    private Task Pick(IEnumerable<Question> questions, bool isPicked)
    {
        foreach (var question in questions)
        {
            Draft.Picked.Remove(question);
            if (isPicked)
            {
                Draft.Picked.Add(question);
            }
        }

        _previewed = null;
        return Changed.InvokeAsync();
    }
}
