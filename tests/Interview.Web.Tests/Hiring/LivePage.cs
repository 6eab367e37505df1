using AngleSharp.Dom;
using Bunit;
using Interview.Web.Accounts.Access;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor.Services;

namespace Interview.Web.Tests.Hiring;

/// <summary>The interactive part of a team's page, on the app's real services.</summary>
internal class LivePage<T> : IAsyncDisposable
    where T : IComponent
{
    private readonly BunitContext _context = new();
    private readonly AsyncServiceScope _scope;
    private Task _dialog = Task.CompletedTask;

    public LivePage(App app, Func<BunitContext, IRenderedComponent<T>> render)
    {
        _scope = app.Services.CreateAsyncScope();
        _context.AddAuthorization();
        _context.Services.AddScoped<CircuitTeamAccess>().AddMudServices();
        _context.Services.AddFallbackServiceProvider(_scope.ServiceProvider);
        _context.JSInterop.Mode = JSRuntimeMode.Loose;
        _context.SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        Page = render(_context);
    }

    public IRenderedComponent<T> Page { get; }

    public Task Change(string selector, object value) =>
        Act(() => Page.Nodes.QuerySelector(selector), field => field.ChangeAsync(new() { Value = value }));

    public Task Click(string selector) =>
        Act(() => Page.Nodes.QuerySelector(selector), element => element.ClickAsync());

    public Task Press(string label) => Act(
        () => Page.FindAll("button, .mud-menu-item, [role=tab]").LastOrDefault(button =>
            (button.GetAttribute("aria-label") ?? button.TextContent.Trim())
                .StartsWith(label, StringComparison.Ordinal)),
        button => button.ClickAsync());

    /// <summary>The button's handler runs until the dialog closes.</summary>
    public async Task OpenDialog(string button)
    {
        _dialog = Press(button);
        await Page.WaitForElementAsync(".mud-dialog .mud-dialog-actions");
    }

    public Task CloseDialog(string button) => Task.WhenAll(Press(button), _dialog);

    public Task Expect(string selector, string text) => Page.WaitForAssertionAsync(
        () => Assert.Contains(text, Page.Find(selector).TextContent, StringComparison.Ordinal));

    public async ValueTask DisposeAsync()
    {
        await _context.DisposeAsync();
        await _scope.DisposeAsync();
    }

    /// <summary>Finds and uses an element in one dispatch, because a save can render the page at any time.</summary>
    private async Task Act(Func<IElement?> find, Func<IElement, Task> act)
    {
        await Page.WaitForStateAsync(() => find() is not null);
        await Page.InvokeAsync(() => act(find()!));
    }
}
