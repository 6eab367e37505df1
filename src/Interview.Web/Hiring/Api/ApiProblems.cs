using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Hiring.Api;

/// <summary>The API's error responses, as problem details (RFC 9457).</summary>
internal static class ApiProblems
{
    public static ProblemHttpResult Unauthorized => Create(
        StatusCodes.Status401Unauthorized,
        "Send a valid key in the header \"Authorization: Bearer KEY\". Owners create keys on their team's page.");

    public static ProblemHttpResult MissingScope => Create(
        StatusCodes.Status403Forbidden, "This key doesn't have the scope for that. Create another one.");

    public static ProblemHttpResult TooManyRequests => Create(
        StatusCodes.Status429TooManyRequests,
        $"A key can send {ApiRateLimitFilter.MaxRequestsPerMinute} requests a minute. "
            + "Wait as long as the Retry-After header says.");

    public static ProblemHttpResult NotFound(string what) =>
        Create(StatusCodes.Status404NotFound, $"There is no such {what}.");

    public static ProblemHttpResult Create(int status, string detail) =>
        TypedResults.Problem(detail, statusCode: status);

    /// <summary>Explains what to fix when the framework rejects a request without giving a reason.</summary>
    public static void AddDefaultDetail(ProblemDetailsContext context) =>
        context.ProblemDetails.Detail ??= context.ProblemDetails.Status switch
        {
            // A GET has no body, and limit is the only query parameter that can fail to bind.
            StatusCodes.Status400BadRequest when HttpMethods.IsGet(context.HttpContext.Request.Method) =>
                "Send limit once, as a whole number from 1 to 100.",
            StatusCodes.Status400BadRequest =>
                "The body can't be read. Send a JSON object with the fields and types of the reference at /api.",
            StatusCodes.Status404NotFound => "There is no such endpoint. The reference at /api lists all of them.",
            StatusCodes.Status405MethodNotAllowed => "Use one of the methods in the Allow header.",
            StatusCodes.Status413PayloadTooLarge => "The body is too large. Send it in several requests.",
            StatusCodes.Status415UnsupportedMediaType => "Send the header \"Content-Type: application/json\".",
            >= StatusCodes.Status500InternalServerError => "The problem is on our side. Try again later.",
            _ => null,
        };

    /// <summary>Returns problem details for errors that no endpoint handles, such as an unknown URL.</summary>
    public static IApplicationBuilder UseApiProblems(this IApplicationBuilder app) => app.UseWhen(
        context => context.Request.Path.StartsWithSegments(ApiEndpoints.BasePath, StringComparison.OrdinalIgnoreCase),
        api => api.UseExceptionHandler().UseStatusCodePages());
}
