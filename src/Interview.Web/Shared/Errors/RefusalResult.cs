namespace Interview.Web.Shared.Errors;

/// <summary>A 404 response with a reason. It adds itself to the request's features for the error page.</summary>
internal sealed record RefusalResult(string Reason) : IResult
{
    public Task ExecuteAsync(HttpContext httpContext)
    {
        httpContext.Features.Set(this);
        httpContext.Response.StatusCode = StatusCodes.Status404NotFound;
        return Task.CompletedTask;
    }
}
