using System.Collections.Immutable;
using Microsoft.OpenApi;

namespace Interview.Web.Hiring.Api;

/// <summary>Reads the reference out of the OpenAPI document, so that both always agree.</summary>
internal static class ApiReference
{
    public static ImmutableArray<ApiOperation> ListOperations(OpenApiDocument document) =>
    [
        .. from path in document.Paths
           from operation in path.Value.Operations?.AsEnumerable() ?? []
           select ToOperation(path.Key, operation.Key.Method, operation.Value),
    ];

    private static ApiOperation ToOperation(string path, string method, OpenApiOperation operation)
    {
        var parameters = (operation.Parameters ?? []).Select(parameter =>
            new ApiField(parameter.Name ?? "", DescribeType(parameter.Schema), parameter.Description));
        var successResponse = operation.Responses?.FirstOrDefault(response => response.Key.StartsWith('2')).Value;
        return new ApiOperation(
            method,
            path,
            operation.Summary,
            operation.Description,
            [.. parameters],
            [.. ListFields(operation.RequestBody?.Content)],
            [.. ListFields(successResponse?.Content)]);
    }

    private static IEnumerable<ApiField> ListFields(IDictionary<string, IOpenApiMediaType>? content) =>
        ListFields(content?.FirstOrDefault().Value?.Schema, "");

    private static IEnumerable<ApiField> ListFields(IOpenApiSchema? schema, string path)
    {
        foreach (var (name, field) in schema?.Properties?.AsEnumerable() ?? [])
        {
            var fullName = field.Items is null ? path + name : $"{path}{name}[]";
            yield return new ApiField(fullName, DescribeType(field), field.Description);
            foreach (var inner in ListFields(field.Items ?? field, $"{fullName}."))
            {
                yield return inner;
            }
        }
    }

    private static string DescribeType(IOpenApiSchema? schema) => schema switch
    {
        null => "",
        { Enum: { Count: > 0 } values } => string.Join(", ", values.Select(value => $"{value}")),
        { Format: "int32" } => "integer",
        { Format: { } format } => format,
        _ => $"{schema.Type & ~JsonSchemaType.Null}".ToLowerInvariant(),
    };
}

/// <summary>An API operation, as shown on the reference page.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Path">The URL template.</param>
/// <param name="Summary">What it does.</param>
/// <param name="Description">The operation's requirements, or null.</param>
/// <param name="Parameters">The path, query, and header parameters.</param>
/// <param name="Body">The fields to send.</param>
/// <param name="Answer">The response fields.</param>
internal sealed record ApiOperation(
    string Method,
    string Path,
    string? Summary,
    string? Description,
    ImmutableArray<ApiField> Parameters,
    ImmutableArray<ApiField> Body,
    ImmutableArray<ApiField> Answer);

/// <summary>A parameter, or a field of a JSON object.</summary>
/// <param name="Name">The name, or the full path for a nested field.</param>
/// <param name="Type">The data type.</param>
/// <param name="Description">The description, which may be empty.</param>
public sealed record ApiField(string Name, string Type, string? Description);
