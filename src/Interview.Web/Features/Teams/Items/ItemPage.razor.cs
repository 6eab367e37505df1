using Interview.Data.Teams.Items;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Features.Teams.Items;

/// <summary>A question of a team on its way from a draft to a question set.</summary>
public sealed partial class ItemPage
{
    private TeamItem? _item;
    private string? _reviewed;
    private string? _comment;
    private string? _problem;

    /// <summary>The question's name in addresses.</summary>
    [Parameter]
    public required string Slug { get; set; }

    [Inject]
    private TeamItems Items { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private string? Email => Team?.Members.FirstOrDefault(member => member.Id == User)?.Email;

    /// <inheritdoc/>
    protected override async Task Read()
    {
        if (await Items.Find(User, Id, ItemIds.Of(Slug)) is not { } item)
        {
            return;
        }

        _item = item;
        var earlier = item.Events.LastOrDefault(one =>
            one.Step == ItemStep.SentToReview && one.ContentHash != item.Question.ContentHash);
        _reviewed = earlier is null ? null : await Items.Text(User, Id, item.Question.Id, earlier.ContentHash);
    }

    private async Task Take()
    {
        var form = await Context.Request.ReadFormAsync();
        _comment = form["comment"].ToString().ReplaceLineEndings("\n").Trim();
        var isDone = Enum.TryParse<ItemStep>(form["step"], out var step)
            && await Items.Take(User, Id, ItemIds.Of(Slug), form["text"].ToString(), step, _comment);
        if (isDone)
        {
            Navigation.NavigateTo($"{Start}/items/{Slug}");
        }

        _problem = _comment.Length == 0 && step == ItemStep.Commented
            ? "Write a comment first."
            : "Someone else changed this question in the meantime. Read it again, then decide.";
    }
}
