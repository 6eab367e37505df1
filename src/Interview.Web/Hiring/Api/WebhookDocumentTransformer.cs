using Interview.Data.Hiring.Webhooks;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Interview.Web.Hiring.Api;

/// <summary>Adds the webhook events to the OpenAPI document. Version 3.0 gets only their schema.</summary>
internal sealed class WebhookDocumentTransformer : IOpenApiDocumentTransformer
{
    private const string SchemaName = nameof(WebhookMessage);

    public async Task TransformAsync(
        OpenApiDocument document, OpenApiDocumentTransformerContext context, CancellationToken cancellationToken)
    {
        var schema = await context.GetOrCreateSchemaAsync(typeof(WebhookMessage), null, cancellationToken);
        document.AddComponent(SchemaName, schema);
        document.Webhooks = new Dictionary<string, IOpenApiPathItem>(StringComparer.Ordinal);
        foreach (var (type, summary) in WebhookMessage.Types)
        {
            var item = new OpenApiPathItem();
            item.AddOperation(HttpMethod.Post, CreateOperation(summary, document));
            document.Webhooks[type] = item;
        }
    }

    private static OpenApiOperation CreateOperation(string summary, OpenApiDocument document) => new()
    {
        Summary = summary,
        Security = [],
        Parameters =
        [
            CreateHeader("webhook-id", "The same for every retry of a message."),
            CreateHeader("webhook-timestamp", "When this attempt was sent, in Unix seconds."),
            CreateHeader("webhook-signature", "The Standard Webhooks signature. Verify it with your signing secret."),
        ],
        RequestBody = new OpenApiRequestBody
        {
            Required = true,
            Content = new Dictionary<string, IOpenApiMediaType>(StringComparer.Ordinal)
            {
                ["application/json"] = new OpenApiMediaType
                {
                    Schema = new OpenApiSchemaReference(SchemaName, document),
                },
            },
        },
        Responses = new OpenApiResponses
        {
            ["2XX"] = new OpenApiResponse { Description = "The message was received." },
            ["410"] = new OpenApiResponse { Description = "The message shouldn't be retried." },
        },
    };

    private static OpenApiParameter CreateHeader(string name, string description) => new()
    {
        Name = name,
        In = ParameterLocation.Header,
        Required = true,
        Description = description,
        Schema = new OpenApiSchema { Type = JsonSchemaType.String },
    };
}
