using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace Interview.Web.Tests.Interviews.Ai;

/// <summary>Which request options different servers reject, and how.</summary>
internal static class ProviderRules
{
    public static IResult? Validate(string provider, JsonElement request) => provider switch
    {
        "OpenAI" or "OpenAI, always reasoning" when Has(request, "max_tokens") =>
            Error(400, "Unsupported parameter: 'max_tokens'. Use 'max_completion_tokens' instead."),
        "OpenAI, always reasoning" when Has(request, "reasoning_effort", "none") =>
            Error(400, "Unsupported value: 'reasoning_effort' does not support 'none' with this model."),
        "OpenAI, never reasoning" when Has(request, "reasoning_effort") =>
            Error(400, "Unrecognized request argument supplied: reasoning_effort"),
        "no formats" when Has(request, "response_format") => Error(400, "response_format.type: invalid input"),
        "vague errors" when Has(request, "reasoning_effort") => Error(422, "Invalid request"),
        "Gemini" when Has(request, "reasoning_effort", "none") => Error(400, "Request contains an invalid argument."),
        "vague errors, no formats" when Has(request, "reasoning_effort") || Has(request, "response_format") =>
            Error(400, "Invalid request"),
        _ => null,
    };

    public static IResult Error(int status, string message) =>
        Results.Json(new { error = new { message } }, statusCode: status);

    private static bool Has(JsonElement request, string option, string text = "") =>
        request.TryGetProperty(option, out var value) && value.ToString().Contains(text, StringComparison.Ordinal);
}
