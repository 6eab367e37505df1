using Interview.Data.Hiring;
using MudBlazor;

namespace Interview.Web.Hiring.Sets.Updating;

/// <summary>Reloads a set's page after a command, and says how the command went.</summary>
internal static class OutcomeSnackbar
{
    public static async Task Report(
        this ISnackbar snackbar,
        SetContext context,
        TeamOutcome outcome,
        string message,
        Func<Task<TeamOutcome>>? undo = null)
    {
        await context.Reload();
        if (outcome != TeamOutcome.Succeeded)
        {
            snackbar.ShowRefusal(outcome);
        }
        else if (undo is null)
        {
            snackbar.Add(message, Severity.Success);
        }
        else
        {
            snackbar.OfferUndo(message, () => Undo(snackbar, context, undo));
        }
    }

    private static async Task Undo(ISnackbar snackbar, SetContext context, Func<Task<TeamOutcome>> undo)
    {
        if (await context.Flush())
        {
            await snackbar.Report(context, await undo(), "Undone.");
        }
    }
}
