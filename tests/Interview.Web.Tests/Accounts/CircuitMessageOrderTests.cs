using System.Diagnostics.CodeAnalysis;
using System.Security.Claims;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.AspNetCore.Components.RenderTree;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Interview.Web.Tests.Accounts;

[SuppressMessage("Usage", "BL0006", Justification = "Only a renderer can pause at the moment that loses a press.")]
public sealed class CircuitMessageOrderTests(SmallApp app) : IClassFixture<SmallApp>
{
    [Fact]
    public async Task A_press_counts_when_the_browser_acknowledges_a_rendering_that_the_server_has_not_finished()
    {
        await using var scope = app.Services.CreateAsyncScope();
        var services = scope.ServiceProvider;
        ((IHostEnvironmentAuthenticationStateProvider)services.GetRequiredService<AuthenticationStateProvider>())
            .SetAuthenticationState(Task.FromResult(new AuthenticationState(new ClaimsPrincipal())));
        var handler = ActivatorUtilities.CreateInstance<SignInCircuitHandler>(services);
        await using var renderer = new PausingRenderer(services);
        var button = new CountingButton();
        await renderer.Dispatcher.InvokeAsync(
            () => handler.OnCircuitOpenedAsync(null!, TestContext.Current.CancellationToken));
        var firstHandlerId = await renderer.Dispatcher.InvokeAsync(() => renderer.Show(button));

        // The press was made just before the second rendering arrived, so it names the first rendering's handler.
        Task[] messages = [];
        renderer.AfterSending = acknowledgment =>
        {
            var hub = new Thread(() => messages =
                [Receive(() => renderer.Press(firstHandlerId)), Receive(() => Acknowledge(acknowledgment))]);
            hub.Start();
            hub.Join();
        };
        await renderer.Dispatcher.InvokeAsync(button.Render);
        await Task.WhenAll(messages);

        Assert.Equal(1, button.Presses);

        Task Receive(Func<Task> message) => handler.CreateInboundActivityHandler(_ => message())(null!);
    }

    /// <summary>Blazor handles an acknowledgment on the thread that brings it, without the renderer's queue.</summary>
    private static Task Acknowledge(TaskCompletionSource acknowledgment)
    {
        acknowledgment.SetResult();
        return Task.CompletedTask;
    }

    private sealed class CountingButton : IComponent
    {
        private RenderHandle _handle;

        public int Presses { get; private set; }

        public void Attach(RenderHandle renderHandle) => _handle = renderHandle;

        public Task SetParametersAsync(ParameterView parameters) => Task.CompletedTask;

        public void Render() => _handle.Render(Build);

        /// <summary>The lambda captures a local variable, so each rendering replaces the handler.</summary>
        private void Build(RenderTreeBuilder builder)
        {
            var before = Presses;
            builder.OpenElement(0, "button");
            builder.AddAttribute(1, "onclick", () => { Presses = before + 1; });
            builder.CloseElement();
        }
    }

    /// <summary>A renderer that pauses right after it has sent a rendering, as a busy server's thread can.</summary>
    private sealed class PausingRenderer(IServiceProvider services) : Renderer(services, NullLoggerFactory.Instance)
    {
        public Action<TaskCompletionSource>? AfterSending { get; set; }

        public override Dispatcher Dispatcher { get; } = Dispatcher.CreateDefault();

        /// <summary>Renders the button, and returns the ID of its handler.</summary>
        public ulong Show(CountingButton button)
        {
            var id = AssignRootComponentId(button);
            button.Render();
            return GetCurrentRenderTreeFrames(id).Array[1].AttributeEventHandlerId;
        }

        public Task Press(ulong handlerId) =>
            Dispatcher.InvokeAsync(() => DispatchEventAsync(handlerId, null, EventArgs.Empty));

        protected override void HandleException(Exception exception) => Assert.Fail(exception.ToString());

        protected override Task UpdateDisplayAsync(in RenderBatch renderBatch)
        {
            var acknowledgment = new TaskCompletionSource();
            AfterSending?.Invoke(acknowledgment);
            return acknowledgment.Task;
        }
    }
}
