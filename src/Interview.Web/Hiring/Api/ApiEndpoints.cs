using Interview.Data.Hiring.Api;
using Interview.Web.Hiring.Api.Trackers;
using Microsoft.AspNetCore.Authentication;

namespace Interview.Web.Hiring.Api;

/// <summary>The HTTP API that clients use on behalf of a team.</summary>
internal static class ApiEndpoints
{
    public const string BasePath = "/api/v1";

    public static IServiceCollection AddTeamApi(this IServiceCollection services)
    {
        services.AddAuthentication().AddScheme<AuthenticationSchemeOptions, ApiKeyAuthentication>(
            ApiKeyAuthentication.SchemeName, configureOptions: null);
        return services
            .AddProblemDetails(problems => problems.CustomizeProblemDetails = ApiProblems.AddDefaultDetail)
            .AddSingleton<ApiRateLimitFilter>()
            .AddSingleton<ApiInvitationHandler>()
            .AddTrackers()
            .AddOpenApi(ApiDocument.Name, ApiDocument.Configure);
    }

    public static void MapTeamApi(this IEndpointRouteBuilder routes)
    {
        routes.MapOpenApi("/api/{documentName}/openapi.json");
        routes.MapGet($"{BasePath}/openapi-3.0.json", ApiDocument.GetOpenApi30).ExcludeFromDescription();
        var api = routes.MapGroup(BasePath)
            .RequireAuthorization(policy => policy
                .AddAuthenticationSchemes(ApiKeyAuthentication.SchemeName).RequireAuthenticatedUser())
            .AddEndpointFilter(routes.ServiceProvider.GetRequiredService<ApiRateLimitFilter>())
            .WithTags("Interview")
            .ProducesProblems(StatusCodes.Status401Unauthorized, StatusCodes.Status429TooManyRequests);
        api.MapSets();
        api.MapAssessments();
        api.MapCandidates();
        api.MapResults();
        api.MapInterviews();
        api.MapTrackers();
    }

    /// <summary>Names an operation for client generators and for readers.</summary>
    public static RouteHandlerBuilder WithNameAndSummary(
        this RouteHandlerBuilder endpoint, string name, string summary) =>
        endpoint.WithName(name).WithSummary(summary);

    /// <summary>Documents the errors that an operation can return.</summary>
    public static T ProducesProblems<T>(this T endpoint, params int[] statuses)
        where T : IEndpointConventionBuilder => endpoint.WithMetadata(
        [
            .. statuses.Select(status =>
                new ProducesResponseTypeMetadata(status, typeof(ApiProblem), ["application/problem+json"])),
        ]);

    /// <summary>Allows only keys that have the scope.</summary>
    public static RouteHandlerBuilder RequireScope(this RouteHandlerBuilder endpoint, ApiScopes scope) => endpoint
        .RequireAuthorization(policy => policy
            .AddAuthenticationSchemes(ApiKeyAuthentication.SchemeName)
            .RequireClaim(ApiKeyAuthentication.ScopeClaim, $"{scope}"))
        .ProducesProblems(StatusCodes.Status403Forbidden)
        .WithDescription($"The key needs the scope “{ApiScopeLabels.GetLabel(scope)}”.");
}
