using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Questions;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Lists a team's questions: those in review first, then the newest.</summary>
public sealed partial class ItemsPage(TeamItems items, NavigationManager navigation)
{
    private IReadOnlyList<TeamItem> _all = [];
    private List<TeamItem> _matches = [];

    private int PageNumber => Pager.ParsePage(navigation.GetQueryValue(ListUrl.Page));

    private TeamOutcome? Refusal => TeamRefusals.Parse(navigation.GetQueryValue("problem"));

    private int WaitingCount => _all.Count(item => item.State is ItemState.Draft or ItemState.InReview);

    private IEnumerable<FilterOption> States => _all.CountBy(item => item.State).OrderBy(state => state.Key)
        .Select(state => new FilterOption($"{state.Key}", ItemLabels.GetLabel(state.Key), state.Value));

    /// <inheritdoc/>
    protected override async Task LoadData()
    {
        var state = FormText.ParseEnum<ItemState>(navigation.GetQueryValue("state"));
        var words = (navigation.GetQueryValue("q") ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries);
        _all = await items.ListForTeam(User, Id) ?? [];
        _matches =
        [
            .. _all.Reverse()
                .Where(item => state is null || item.State == state)
                .Where(item => words.All(word => Contains(item.Question, word)))
                .OrderBy(item => item.State != ItemState.InReview),
        ];

        // A question's history tells who can approve it.
        foreach (var (index, item) in _matches.Index().Chunk(Pager.Size).ElementAtOrDefault(PageNumber - 1) ?? [])
        {
            if (item.State == ItemState.InReview)
            {
                _matches[index] = await items.Find(User, Id, item.Question.Id) ?? item;
            }
        }
    }

    private static bool Contains(Question question, string word) =>
        question.Title.Contains(word, StringComparison.OrdinalIgnoreCase)
        || question.Topic.Contains(word, StringComparison.OrdinalIgnoreCase)
        || question.Prompt.Plain.Contains(word, StringComparison.OrdinalIgnoreCase);

    private async Task PublishAll()
    {
        var result = await items.PublishWaiting(User, Id);
        navigation.NavigateTo(result.Succeeded ? $"{TeamUrl}/items" : $"{TeamUrl}/items?problem={result.Outcome}");
    }
}
