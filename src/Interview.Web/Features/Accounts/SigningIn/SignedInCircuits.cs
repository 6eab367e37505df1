using Interview.Data;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.JSInterop;

namespace Interview.Web.Features.Accounts.SigningIn;

/// <summary>
/// A live page hears nothing more from a browser whose sign-in has ended, and is asked for again: so is the page of a
/// visitor who has signed in meanwhile, and it goes on in the account.
/// </summary>
internal sealed class SignedInCircuits(
    AuthenticationStateProvider authentication, CookieCheck check, IJSRuntime scripts, TimeProvider time)
    : CircuitHandler
{
    /// <summary>Without a pause, each waiting message would wait for a connection timeout of its own.</summary>
    private static readonly TimeSpan PauseAfterOutage = TimeSpan.FromSeconds(5);

    private Task _lastTurn = Task.CompletedTask;
    private DateTimeOffset _pausedUntil;
    private bool _holds = true; // the request that opened the circuit was checked

    /// <inheritdoc/>
    public override Func<CircuitInboundActivityContext, Task> CreateInboundActivityHandler(
        Func<CircuitInboundActivityContext, Task> next) => async activity =>
    {
        // Blazor passes on the next message while this one waits for the database, so they take turns to stay in order.
        // A turn ends when its work has started: that work may wait for a later message.
        var turn = new TaskCompletionSource();
        Task work;
        try
        {
            await Interlocked.Exchange(ref _lastTurn, turn.Task);
            work = await Holds() ? next(activity) : Reload();
        }
        finally
        {
            turn.SetResult();
        }

        await work;
    };

    /// <summary>During an outage, the last result stands, so that a quiz can keep trying to save its answer.</summary>
    private async ValueTask<bool> Holds()
    {
        try
        {
            if (time.GetUtcNow() >= _pausedUntil)
            {
                _holds = await check.Holds((await authentication.GetAuthenticationStateAsync()).User);
            }
        }
        catch (Exception reason) when (DatabaseUnavailableException.IsOutage(reason))
        {
            _pausedUntil = time.GetUtcNow() + PauseAfterOutage;
        }

        return _holds;
    }

    private Task Reload()
    {
        // Not awaited: the browser's answer would wait behind this very message.
        _ = scripts.InvokeVoidAsync("location.reload").AsTask();
        return Task.CompletedTask;
    }
}
