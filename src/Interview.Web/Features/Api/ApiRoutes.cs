using Interview.Data.Teams.Keys;
using Microsoft.AspNetCore.Authentication;

namespace Interview.Web.Features.Api;

/// <summary>The HTTP API, by which other programs work for a team.</summary>
internal static class ApiRoutes
{
    public const string Start = "/api/v1";

    public static IServiceCollection AddTeamApi(this IServiceCollection services)
    {
        services.AddAuthentication().AddScheme<AuthenticationSchemeOptions, ApiKeyAuthentication>(
            ApiKeyAuthentication.Name, configureOptions: null);
        return services
            .AddProblemDetails(problems => problems.CustomizeProblemDetails = ApiProblems.Explain)
            .AddSingleton<ApiLimits>()
            .AddSingleton<CandidateInviting>()
            .AddOpenApi(ApiDocument.Name, ApiDocument.Describe);
    }

    public static void MapTeamApi(this IEndpointRouteBuilder routes)
    {
        routes.MapOpenApi("/api/{documentName}/openapi.json");
        routes.MapGet($"{Start}/openapi-3.0.json", ApiDocument.Older).ExcludeFromDescription();
        var api = routes.MapGroup(Start)
            .RequireAuthorization(policy => policy
                .AddAuthenticationSchemes(ApiKeyAuthentication.Name).RequireAuthenticatedUser())
            .AddEndpointFilter(routes.ServiceProvider.GetRequiredService<ApiLimits>());
        api.MapSets();
        api.MapAssessments();
        api.MapCandidates();
        api.MapResults();
    }

    /// <summary>Lets only keys with a scope in.</summary>
    public static RouteHandlerBuilder Needs(this RouteHandlerBuilder endpoint, ApiScopes scope) => endpoint
        .RequireAuthorization(policy => policy
            .AddAuthenticationSchemes(ApiKeyAuthentication.Name)
            .RequireClaim(ApiKeyAuthentication.ScopeClaim, $"{scope}"))
        .WithDescription($"The key needs the scope “{ScopeWords.Of(scope)}”.");
}
