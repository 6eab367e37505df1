using Interview.Web.Shared.Configuration;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Interview.Web.Hiring.Api;

/// <summary>Configures the OpenAPI document, which clients and the reference page use.</summary>
internal static class ApiDocument
{
    public const string Name = "v1";

    private const string KeyScheme = "key";

    public static void Configure(OpenApiOptions options)
    {
        // The manual promises this version, and few generators read a later one.
        options.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;

        // The site has many other endpoints, for its own pages.
        options.ShouldInclude = endpoint =>
            $"/{endpoint.RelativePath}".StartsWith($"{ApiEndpoints.BasePath}/", StringComparison.Ordinal);
        options.AddSchemaTransformer(SimplifySchema);
        options.AddDocumentTransformer<WebhookDocumentTransformer>();
        options.AddDocumentTransformer((document, _, _) =>
        {
            document.Info = new OpenApiInfo { Title = "Interview", Version = Name };
            document.Components ??= new OpenApiComponents();
            document.Components.SecuritySchemes = new Dictionary<string, IOpenApiSecurityScheme>(StringComparer.Ordinal)
            {
                [KeyScheme] = new OpenApiSecurityScheme { Type = SecuritySchemeType.Http, Scheme = "bearer" },
            };
            document.Security =
            [
                new OpenApiSecurityRequirement { [new OpenApiSecuritySchemeReference(KeyScheme, document)] = [] },
            ];
            return Task.CompletedTask;
        });
    }

    /// <summary>The same document as OpenAPI 3.0, for generators that can't read 3.1.</summary>
    public static async Task<IResult> GetOpenApi30(
        [FromKeyedServices(Name)] IOpenApiDocumentProvider provider,
        SiteUrl site,
        HttpRequest request,
        CancellationToken cancel)
    {
        var document = await provider.GetOpenApiDocumentAsync(cancel);
        document.Servers = [new OpenApiServer { Url = site.ToAbsolute("/", request).TrimEnd('/') }];
        return TypedResults.Text(
            await document.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_0, cancel), "application/json");
    }

    /// <summary>Changes field details that are accurate but make generators produce awkward clients.</summary>
    private static Task SimplifySchema(
        OpenApiSchema schema, OpenApiSchemaTransformerContext context, CancellationToken cancel)
    {
        // The API also accepts numbers as strings and IDs as numbers, but the schema names only the main type.
        if (schema.Type is { } type && AllowsStringAndNumber(type))
        {
            schema.Type = type & ~JsonSchemaType.String;
            schema.Pattern = null;
        }
        else if (context.JsonPropertyInfo?.CustomConverter is IdConverter)
        {
            schema.Type = JsonSchemaType.String | JsonSchemaType.Null;
        }
        else if (context.JsonTypeInfo.Type.IsEnum)
        {
            schema.Type = JsonSchemaType.String;
        }

        if (context.JsonTypeInfo.Type == typeof(ApiAssessment))
        {
            // In a generated Java client, this field would clash with the setter of "id".
            schema.Properties?.Remove("setId");
        }

        // Some generators treat a field with a default value as required.
        schema.Default = null;
        return Task.CompletedTask;
    }

    private static bool AllowsStringAndNumber(JsonSchemaType type) =>
        type.HasFlag(JsonSchemaType.String)
        && (type.HasFlag(JsonSchemaType.Integer) || type.HasFlag(JsonSchemaType.Number));
}
