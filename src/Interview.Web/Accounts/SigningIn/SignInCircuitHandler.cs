using System.Security.Claims;
using Interview.Data;
using Interview.Data.Hiring.Members;
using Interview.Web.Accounts.Access;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.JSInterop;

namespace Interview.Web.Accounts.SigningIn;

/// <summary>
/// Drops a live page's messages and reloads it once its sign-in has ended, or has lost a team right that the page
/// requires. A visitor's page also reloads after they sign in, and continues in their account.
/// </summary>
internal sealed class SignInCircuitHandler(
    AuthenticationStateProvider authentication,
    CookieValidator cookieValidator,
    CircuitTeamAccess teamAccess,
    TeamStore teams,
    IJSRuntime scripts)
    : CircuitHandler
{
    private Task _lastTurn = Task.CompletedTask;
    private TaskScheduler _renderer = TaskScheduler.Default;
    private ClaimsPrincipal? _initialUser;
    private bool _isAuthorized = true; // the request that opened the circuit was checked

    /// <inheritdoc/>
    public override Task OnCircuitOpenedAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        _renderer = TaskScheduler.FromCurrentSynchronizationContext();
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public override Func<CircuitInboundActivityContext, Task> CreateInboundActivityHandler(
        Func<CircuitInboundActivityContext, Task> next) => async activity =>
    {
        // Blazor passes on the next message while this one waits for the database, so they take turns to stay in order.
        // A turn ends when its work is queued: that work may wait for a later message.
        var turn = new TaskCompletionSource();
        Task work;
        try
        {
            await Interlocked.Exchange(ref _lastTurn, turn.Task);
            if (await IsAuthorized())
            {
                work = QueueOnRenderer(() => next(activity));
            }
            else
            {
                work = Reload();
            }
        }
        finally
        {
            turn.SetResult();
        }

        await work;
    };

    /// <summary>
    /// Blazor queues a press behind the rendering in progress, but handles that rendering's acknowledgment at once. On
    /// a busy server, it would then forget the replaced handler before the press is handled, and the press is lost.
    /// </summary>
    private Task QueueOnRenderer(Func<Task> message) =>
        Task.Factory.StartNew(message, CancellationToken.None, TaskCreationOptions.HideScheduler, _renderer).Unwrap();

    private async ValueTask<bool> IsAuthorized()
    {
        // A reconnect brings the user of its own request, but the page still acts for the one who opened it.
        var user = (await authentication.GetAuthenticationStateAsync()).User;
        _initialUser ??= user;
        return user.GetVisitorId() == _initialUser.GetVisitorId()
            && user.GetSignInId() == _initialUser.GetSignInId()
            && await Check(user);
    }

    /// <summary>During an outage, the last result stands, so that a quiz can keep trying to save its answer.</summary>
    private async ValueTask<bool> Check(ClaimsPrincipal user)
    {
        try
        {
            _isAuthorized = await cookieValidator.IsValid(user)
                && await teamAccess.IsGranted(user.GetVisitorId(), teams);
        }
        catch (Exception reason) when (DatabaseUnavailableException.IsOutage(reason))
        {
            // The next message checks again.
        }

        return _isAuthorized;
    }

    private Task Reload()
    {
        // Not awaited: this handler would drop the browser's answer, too.
        _ = scripts.InvokeVoidAsync("location.reload").AsTask();
        return Task.CompletedTask;
    }
}
