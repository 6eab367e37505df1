using Interview.Data.Learning;
using Microsoft.AspNetCore.Diagnostics;

namespace Interview.Web.Shared.Visitors;

/// <summary>The learner who made the current request. All parts of a page share one read of their state.</summary>
internal sealed class CurrentLearner(LearnerStates states, IHttpContextAccessor context)
{
    private Task<LearnerState>? _state;

    /// <summary>The learner's ID. It's null on an error page, because the database may be what failed.</summary>
    private Guid? Id => IsErrorPage ? null : context.HttpContext?.User.GetVisitorId();

    private bool IsErrorPage => context.HttpContext?.Features.Get<IExceptionHandlerFeature>() is not null;

    /// <summary>Gets the learner's state, or null for a visitor who has saved nothing.</summary>
    public async ValueTask<LearnerState?> GetState()
    {
        if (Id is not { } user)
        {
            return null;
        }

        // A form's handler can change the state between two renders of its page.
        if (!HttpMethods.IsGet(context.HttpContext!.Request.Method))
        {
            return await states.Get(user);
        }

        _state ??= states.Get(user);
        return await _state;
    }

    /// <summary>Makes the next <see cref="GetState"/> read the database again.</summary>
    public void Invalidate() => _state = null;
}
