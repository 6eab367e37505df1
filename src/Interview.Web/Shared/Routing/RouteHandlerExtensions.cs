using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;

namespace Interview.Web.Shared.Routing;

/// <summary>Maps route handlers as ASP.NET Core does, but compiles each one's binding on its first request.</summary>
/// <remarks>
/// Compiling them all slows down every start, and generating them slows down every build. The whole project imports
/// these overloads. The compiler prefers them to the framework's, which take the less specific <see cref="Delegate"/>.
/// </remarks>
internal static class RouteHandlerExtensions
{
    public static RouteHandlerBuilder MapGet(
        this IEndpointRouteBuilder routes, [StringSyntax("Route")] string pattern, MulticastDelegate handler) =>
        routes.MapMethods(pattern, [HttpMethods.Get], handler);

    public static RouteHandlerBuilder MapPost(
        this IEndpointRouteBuilder routes, [StringSyntax("Route")] string pattern, MulticastDelegate handler) =>
        routes.MapMethods(pattern, [HttpMethods.Post], handler);

    public static RouteHandlerBuilder MapPut(
        this IEndpointRouteBuilder routes, [StringSyntax("Route")] string pattern, MulticastDelegate handler) =>
        routes.MapMethods(pattern, [HttpMethods.Put], handler);

    public static RouteHandlerBuilder MapPatch(
        this IEndpointRouteBuilder routes, [StringSyntax("Route")] string pattern, MulticastDelegate handler) =>
        routes.MapMethods(pattern, [HttpMethods.Patch], handler);

    public static RouteHandlerBuilder MapDelete(
        this IEndpointRouteBuilder routes, [StringSyntax("Route")] string pattern, MulticastDelegate handler) =>
        routes.MapMethods(pattern, [HttpMethods.Delete], handler);

    /// <summary>Maps a handler through the entry point that ASP.NET Core provides for generated code.</summary>
    /// <remarks>Inferring the metadata still rejects a parameter that can't be bound, as the app starts.</remarks>
    public static RouteHandlerBuilder MapMethods(
        this IEndpointRouteBuilder routes,
        [StringSyntax("Route")] string pattern,
        IEnumerable<string> methods,
        MulticastDelegate handler) =>
        RouteHandlerServices.Map(routes, pattern, handler, methods, InferMetadataOnce(), CreateLazily);

    /// <summary>Routing and authorization each build the endpoints, and inferring is most of that work.</summary>
    private static Func<MethodInfo, RequestDelegateFactoryOptions?, RequestDelegateMetadataResult> InferMetadataOnce()
    {
        object[]? inferred = null;
        return (method, options) =>
        {
            var metadata = options!.EndpointBuilder!.Metadata;
            if (inferred is null)
            {
                var earlierCount = metadata.Count;
                RequestDelegateFactory.InferMetadata(method, options);
                inferred = [.. metadata.Skip(earlierCount)];
            }
            else
            {
                Array.ForEach(inferred, metadata.Add);
            }

            return new RequestDelegateMetadataResult { EndpointMetadata = [.. metadata] };
        };
    }

    private static RequestDelegateResult CreateLazily(
        Delegate handler, RequestDelegateFactoryOptions options, RequestDelegateMetadataResult? _)
    {
        object[] metadata = [.. options.EndpointBuilder!.Metadata];

        // The framework's own result would keep its expression trees in memory until the first request.
        var inferred = new RequestDelegateMetadataResult { EndpointMetadata = metadata };
        var compiled = new Lazy<RequestDelegateResult>(() => RequestDelegateFactory.Create(handler, options, inferred));
        var nullableNames = metadata.OfType<IParameterBindingMetadata>()
            .Where(parameter => Nullable.GetUnderlyingType(parameter.ParameterInfo.ParameterType) is not null)
            .Select(parameter => parameter.Name)
            .ToArray();
        return new RequestDelegateResult(Handle, metadata);

        Task Handle(HttpContext context)
        {
            RemoveEmptyQueryValues(context.Request, nullableNames);
            return compiled.Value.RequestDelegate(context);
        }
    }

    /// <summary>Clients may leave an optional number or ID empty, as in <c>?limit=</c>, which wouldn't parse.</summary>
    private static void RemoveEmptyQueryValues(HttpRequest request, string[] names)
    {
        foreach (var name in names)
        {
            if (request.Query[name] is [""])
            {
                var query = request.Query.ToDictionary(StringComparer.OrdinalIgnoreCase);
                query.Remove(name);
                request.Query = new QueryCollection(query);
            }
        }
    }
}
