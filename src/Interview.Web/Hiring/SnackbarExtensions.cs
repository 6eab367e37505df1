using Interview.Data.Hiring;
using MudBlazor;

namespace Interview.Web.Hiring;

/// <summary>The notices of a team's interactive pages.</summary>
internal static class SnackbarExtensions
{
    private const int UndoDurationMs = 10_000;

    /// <summary>Says why a command was refused, if it was.</summary>
    public static void ShowRefusal(this ISnackbar snackbar, TeamOutcome outcome)
    {
        if (outcome != TeamOutcome.Succeeded)
        {
            snackbar.Add(TeamRefusals.DescribeForTeam(outcome), Severity.Error);
        }
    }

    /// <summary>Replaces earlier notices, so that it's clear what Undo takes back.</summary>
    public static Snackbar? OfferUndo(this ISnackbar snackbar, string message, Func<Task> undo)
    {
        snackbar.Clear();
        return snackbar.Add(message, Severity.Normal, options =>
        {
            options.Action = "Undo";
            options.HideIcon = true;
            options.RequireInteraction = false;
            options.OnClick = _ => RunUndo(snackbar, undo);
            options.VisibleStateDuration = UndoDurationMs;
        });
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
