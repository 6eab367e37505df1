using Bunit;
using Interview.Web.Hiring;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;
using MudBlazor.Services;

namespace Interview.Web.Tests.Hiring;

public sealed class UndoNoticeTests
{
    [Fact]
    public async Task An_undo_that_fails_says_so()
    {
        await using var context = new BunitContext();
        context.Services.AddMudServices();
        context.JSInterop.Mode = JSRuntimeMode.Loose;
        var notices = context.Render<MudSnackbarProvider>();
        var snackbar = context.Services.GetRequiredService<ISnackbar>();
        await notices.InvokeAsync(() => snackbar.OfferUndo("Removed.", () => throw new TimeoutException()));

        await notices.InvokeAsync(() => notices.Find(".mud-snackbar-action-button").ClickAsync());

        Assert.Contains(
            "Undo didn't finish. Reload the page to see what's saved.",
            snackbar.ShownSnackbars.Select(notice => notice.Message),
            StringComparer.Ordinal);
    }
}
