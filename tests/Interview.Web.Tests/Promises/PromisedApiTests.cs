using System.Text.Json.Nodes;
using Interview.Architecture.Tests;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Promises;

/// <summary>The OpenAPI document is generated from the types that the API and the webhooks serialize.</summary>
[Collection(nameof(SharedApp))]
public sealed class PromisedApiTests(App app)
{
    [Fact]
    public async Task The_API_and_the_webhooks_keep_their_released_fields_and_values()
    {
        var document = JsonNode.Parse(await app.CreateClient().GetStringAsync(
            new Uri("/api/v1/openapi.json", UriKind.Relative), TestContext.Current.CancellationToken))!;

        Promised.IsStillOffered("api-fields.txt",
        [
            .. ListMembers(document["components"]!["schemas"]).SelectMany(type => ListFields(type.Key, type.Value!)),
            .. ListMembers(document["webhooks"]).Select(webhook => $"webhook {webhook.Key}"),

            // These enums are sent as plain strings, so the document doesn't list their values.
            .. Enum.GetNames<Decision>().Select(name => $"decision = {name.ToLowerInvariant()}"),
            .. Enum.GetNames<ScoreGroup>().Select(name => $"group = {name.ToLowerInvariant()}"),
            .. Enum.GetNames<InvitationStatus>().Select(name => $"tracker status = {name}"),
        ]);
    }

    private static IEnumerable<string> ListFields(string path, JsonNode schema) =>
    [
        path,
        .. (schema["enum"]?.AsArray() ?? []).OfType<JsonValue>().Select(value => $"{path} = {value}"),
        .. ListMembers(schema["properties"]).SelectMany(field => ListFields($"{path}.{field.Key}", field.Value!)),
    ];

    private static JsonObject ListMembers(JsonNode? node) => node?.AsObject() ?? [];
}
