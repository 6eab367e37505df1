using System.Text.Json.Serialization;
using Interview.Data.Hiring.Integrations;
using Interview.Web.Hiring.Webhooks;
using Interview.Web.Shared.Configuration;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.WebUtilities;

namespace Interview.Web.Hiring.Api.Trackers;

/// <summary>Greenhouse's Assessment API: https://developers.greenhouse.io/assessment.html.</summary>
internal static partial class GreenhouseApi
{
    private const int MaxUrlLength = 2000;

    public static void MapGreenhouse(this IEndpointRouteBuilder greenhouse)
    {
        greenhouse.MapGet("/list_tests", List);
        greenhouse.MapPost("/send_test", SendTest);
        greenhouse.MapGet("/test_status", GetStatus);
        greenhouse.MapPost("/request_errors", LogRequestError);
    }

    private static async Task<IResult> List(
        CallerIdentity caller, TrackerInvitationHandler handler, CancellationToken cancel)
    {
        var assessments = await handler.ListOpen(caller, cancel);
        return TypedResults.Ok(assessments
            .Select(assessment => new { partner_test_id = assessment.Id, partner_test_name = assessment.Terms.Title }));
    }

    private static async Task<IResult> SendTest(
        SentTest test, TrackerInvitationHandler handler, WebhookUrlPolicy addresses, HttpContext context)
    {
        if (test.Url is not { Length: <= MaxUrlLength } || addresses.Parse(test.Url) is not { } address)
        {
            return ApiProblems.Create(StatusCodes.Status400BadRequest, "Send a url that starts with https://.");
        }

        var person = new CandidateToInvite(
            GetFullName(test.Candidate),
            test.Candidate?.Email,
            ExternalId: ParseApplicationId(test.Candidate?.Profile) ?? address.AbsolutePath);
        var start = await handler.Start(Tracker.Greenhouse, test.Test, person, address.AbsoluteUri, context);
        return start.Problem is { } problem
            ? ApiProblems.Create(start.Status, problem)
            : TypedResults.Ok(new { partner_interview_id = start.Candidate });
    }

    private static async Task<IResult> GetStatus(
        CallerIdentity caller,
        [FromQuery(Name = "partner_interview_id")] string? id,
        TrackedResults results,
        SiteUrl site,
        HttpContext context)
    {
        if (!Guid.TryParse(id, out var candidate)
            || await results.Find(caller, candidate, context.RequestAborted) is not { } result)
        {
            return ApiProblems.NotFound("candidate");
        }

        return TypedResults.Ok(new
        {
            partner_status = result.Status.ToLowerInvariant(),
            partner_profile_url = result.Percent is null ? null : site.ToAbsolute(result.Report, context.Request),
            partner_score = result.Percent,
            metadata = result.Facts.ToDictionary(fact => fact.Label, fact => fact.Value, StringComparer.Ordinal),
        });
    }

    /// <summary>Logs only the name of the call, because the rest may identify a candidate.</summary>
    private static Ok<object> LogRequestError(CallerIdentity caller, Complaint complaint, ILogger<Complaint> log)
    {
        var call = complaint.Call is "list_tests" or "send_test" or "test_status" ? complaint.Call : "a request";
        LogComplaint(log, call, caller.Team);
        return TypedResults.Ok<object>(new { status = StatusCodes.Status200OK });
    }

    /// <summary>A preferred name replaces the first name. Some people include their last name in it.</summary>
    private static string GetFullName(Person? person)
    {
        var name = string.IsNullOrWhiteSpace(person?.PreferredName) ? person?.FirstName : person.PreferredName.Trim();
        if (name is not null && name.EndsWith($" {person?.LastName}", StringComparison.OrdinalIgnoreCase))
        {
            return name;
        }

        return $"{name} {person?.LastName}".Trim();
    }

    /// <summary>Reads the application ID from the profile URL, the only place where Greenhouse sends it.</summary>
    private static string? ParseApplicationId(string? profile)
    {
        if (Uri.TryCreate(profile, UriKind.Absolute, out var link)
            && QueryHelpers.ParseQuery(link.Query).GetValueOrDefault("application_id") is [{ Length: > 0 } id])
        {
            return id;
        }

        return null;
    }

    [LoggerMessage(LogLevel.Warning, "Greenhouse couldn't read the response to {Call} for the team {Team}.")]
    private static partial void LogComplaint(ILogger log, string call, Guid team);

    internal sealed record SentTest(
        [property: JsonPropertyName("partner_test_id"), JsonConverter(typeof(IdConverter))] string? Test,
        Person? Candidate,
        string? Url);

    internal sealed record Person(
        [property: JsonPropertyName("first_name")] string? FirstName,
        [property: JsonPropertyName("last_name")] string? LastName,
        [property: JsonPropertyName("preferred_name")] string? PreferredName,
        string? Email,
        [property: JsonPropertyName("greenhouse_profile_url")] string? Profile);

    internal sealed record Complaint([property: JsonPropertyName("api_call")] string? Call);
}
