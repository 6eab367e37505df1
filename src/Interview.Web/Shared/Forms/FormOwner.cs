using System.Security.Claims;
using Interview.Data.Visitors;
using Interview.Web.Shared.Fragments;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Rendering;

namespace Interview.Web.Shared.Forms;

/// <summary>The hidden field that says whom a form was rendered for, so that it can't act as someone else.</summary>
public sealed class FormOwner : DeferredComponent
{
    /// <summary>The name of the field.</summary>
    public const string Field = "_owner";

    private const string VisitorPrefix = "visitor ";

    private string _owner = "";

    [CascadingParameter] private Task<AuthenticationState>? Authentication { get; set; }
    [CascadingParameter] private FragmentRenderContext? Fragment { get; set; }

    /// <summary>Determines whether the current user may send a form that names this owner.</summary>
    /// <param name="owner">The field's value. It's empty for someone who hadn't saved anything yet.</param>
    internal static async Task<bool> Accepts(string? owner, ClaimsPrincipal user, VisitorAccounts visitors)
    {
        if (string.IsNullOrEmpty(owner) || owner == Describe(user))
        {
            return true;
        }

        if (!owner.StartsWith(VisitorPrefix, StringComparison.Ordinal)
            || !Guid.TryParse(owner.AsSpan(VisitorPrefix.Length), out var visitor))
        {
            return false;
        }

        // A visitor who signs up keeps their ID. One who signs in is merged into the account, and is gone afterward.
        return visitor == user.GetVisitorId() || !await visitors.Exists(visitor);
    }

    protected override async Task OnInitializedAsync()
    {
        if (Fragment is not null)
        {
            throw new InvalidOperationException("A cached fragment is shared by everyone, so it can't contain a form.");
        }

        if (Authentication is not null)
        {
            _owner = Describe((await Authentication).User);
        }
    }

    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        builder.OpenElement(0, "input");
        builder.AddAttribute(1, "type", "hidden");
        builder.AddAttribute(2, "name", Field);
        builder.AddAttribute(3, "value", _owner);
        builder.CloseElement();
    }

    private static string Describe(ClaimsPrincipal user) => user.GetVisitorId() switch
    {
        null => "",
        var id when user.Identity is { IsAuthenticated: true } => $"{id}",
        var id => $"{VisitorPrefix}{id}",
    };
}
