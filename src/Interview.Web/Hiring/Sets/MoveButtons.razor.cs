using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Sets;

/// <summary>
/// Buttons that move or remove a list item. Focus follows a moved item, or goes to a removed item's neighbor.
/// </summary>
public sealed partial class MoveButtons
{
    private ElementReference _upButton;
    private ElementReference _downButton;
    private ElementReference _removeButton;

    /// <summary>The item's display name.</summary>
    [Parameter, EditorRequired]
    public required string What { get; set; }

    /// <summary>The item's zero-based index.</summary>
    [Parameter, EditorRequired]
    public required int Place { get; set; }

    /// <summary>The number of items in the list.</summary>
    [Parameter, EditorRequired]
    public required int Count { get; set; }

    /// <summary>The focus state shared by all rows of the list.</summary>
    [Parameter, EditorRequired]
    public required RowFocusState Followed { get; set; }

    /// <summary>Raised with the index of the item to move and its offset, where positive is down.</summary>
    [Parameter]
    public EventCallback<(int Place, int Step)> Moved { get; set; }

    /// <summary>Raised when the user removes the item.</summary>
    [Parameter]
    public EventCallback Removed { get; set; }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (!Followed.NeedsFocus || Followed.Index != Place)
        {
            return;
        }

        Followed.NeedsFocus = false;
        var button = Followed.Step switch
        {
            < 0 => _upButton,
            > 0 => _downButton,
            _ => _removeButton,
        };
        await button.FocusAsync();

        // Keep the index if the user moved or removed an item while the focus was being set.
        if (Followed.Index == Place && !Followed.NeedsFocus)
        {
            Followed.Index = null;
        }
    }

    private Task Move(int step)
    {
        // A key pressed before focus catches up still applies to the moved item.
        var from = Followed.Index ?? Place;
        var to = from + step;
        if (to < 0 || to >= Count)
        {
            return Task.CompletedTask;
        }

        Followed.Index = to;
        Followed.Step = step;
        Followed.NeedsFocus = true;
        return Moved.InvokeAsync((from, step));
    }

    private Task Remove()
    {
        var remaining = Count - 1;
        Followed.Index = remaining > 0 ? Math.Min(Place, remaining - 1) : null;
        Followed.Step = 0;
        Followed.NeedsFocus = true;
        return Removed.InvokeAsync();
    }
}
