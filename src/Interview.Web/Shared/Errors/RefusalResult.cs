namespace Interview.Web.Shared.Errors;

/// <summary>A 404 response with a reason. It adds itself to the request's features for the error page.</summary>
/// <param name="Reason">Why the request was refused.</param>
/// <param name="TypedText">The text that was posted. The page shows it, so that it isn't lost.</param>
internal sealed record RefusalResult(string Reason, string? TypedText = null) : IResult
{
    public Task ExecuteAsync(HttpContext httpContext)
    {
        httpContext.Features.Set(this);
        httpContext.Response.StatusCode = StatusCodes.Status404NotFound;
        return Task.CompletedTask;
    }
}
