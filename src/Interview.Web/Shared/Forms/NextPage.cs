namespace Interview.Web.Shared.Forms;

/// <summary>What the user sees after a form has succeeded.</summary>
/// <param name="Url">Where to go, or null for the page that has the form.</param>
/// <param name="Notice">What that page says once. It travels in a cookie, so it can't include typed text.</param>
public sealed record NextPage(string? Url, string? Notice = null)
{
    /// <summary>Loads the form's own page again.</summary>
    public static NextPage Same { get; } = new(Url: null);

    /// <summary>
    /// Shows the page as the handler has left it, for something that no URL can show, such as a new API key. The
    /// handler has to call <c>StateHasChanged</c>.
    /// </summary>
    public static NextPage InPlace { get; } = Same with { IsInPlace = true };

    /// <summary>Whether the notice says that only part of the press has worked.</summary>
    public bool IsWarning { get; init; }

    public bool IsInPlace { get; private init; }
}
