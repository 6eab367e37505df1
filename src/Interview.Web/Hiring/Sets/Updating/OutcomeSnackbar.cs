using MudBlazor;

namespace Interview.Web.Hiring.Sets.Updating;

/// <summary>Reloads a set's page after a command, and says how the command went.</summary>
internal static class OutcomeSnackbar
{
    public static async Task Report<T>(
        this ISnackbar snackbar,
        SetContext context,
        Result<T> result,
        string message,
        Func<T, Task<Result<Done>>>? undo = null)
        where T : notnull
    {
        await context.Reload();
        if (result is not T value)
        {
            snackbar.ShowRefusal(result.Refusal);
        }
        else if (undo is null)
        {
            snackbar.Add(message, Severity.Success);
        }
        else
        {
            snackbar.OfferUndo(message, () => Undo(snackbar, context, () => undo(value)));
        }
    }

    private static async Task Undo(ISnackbar snackbar, SetContext context, Func<Task<Result<Done>>> undo)
    {
        if (await context.Flush())
        {
            await snackbar.Report(context, await undo(), "Undone.");
        }
    }
}
