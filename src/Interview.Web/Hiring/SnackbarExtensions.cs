using Interview.Web.Hiring.Sets.Importing;
using MudBlazor;

namespace Interview.Web.Hiring;

/// <summary>The notices of a team's interactive pages.</summary>
internal static class SnackbarExtensions
{
    private const int UndoDurationMs = 10_000;
    private const int MaxQuoteLength = 40;

    /// <summary>Says why a command was refused, if it was.</summary>
    public static void ShowRefusal(this ISnackbar snackbar, Refusal? refusal)
    {
        if (refusal is not null)
        {
            snackbar.Add(refusal.Message, Severity.Error);
        }
    }

    /// <summary>Offers Undo for ten seconds. Earlier offers stay, so the message has to name what changed.</summary>
    /// <param name="setUrl">The address of a set that the change added, if any.</param>
    public static Snackbar? OfferUndo(this ISnackbar snackbar, string message, Func<Task> undo, string? setUrl = null)
    {
        if (setUrl is null)
        {
            return snackbar.Add(message, Severity.Normal, Configure);
        }

        var parameters = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            [nameof(AddedSetNotice.Message)] = message,
            [nameof(AddedSetNotice.Url)] = setUrl,
        };
        return snackbar.Add<AddedSetNotice>(parameters, Severity.Normal, Configure);

        void Configure(SnackbarOptions options)
        {
            options.Action = "Undo";
            options.HideIcon = true;
            options.RequireInteraction = false;
            options.DuplicatesBehavior = SnackbarDuplicatesBehavior.Allow;
            options.OnClick = _ => RunUndo(snackbar, undo);
            options.VisibleStateDuration = UndoDurationMs;
        }
    }

    /// <summary>Quotes the start of a text, to name it in a notice.</summary>
    public static string Quote(string text)
    {
        var start = string.Concat(text.EnumerateRunes().Take(MaxQuoteLength));
        return start.Length < text.Length ? $"“{start.TrimEnd()}…”" : $"“{text}”";
    }

    /// <summary>MudBlazor doesn't await a notice's action, so a failure would otherwise go unseen.</summary>
    private static async Task RunUndo(ISnackbar snackbar, Func<Task> undo)
    {
        try
        {
            await undo();
        }
        catch
        {
            snackbar.Add("Undo didn't finish. Reload the page to see what's saved.", Severity.Error);
            throw;
        }
    }
}
