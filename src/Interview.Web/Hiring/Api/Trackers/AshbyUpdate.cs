using System.Text.Json.Serialization;
using Interview.Data.Hiring.Assessing;

namespace Interview.Web.Hiring.Api.Trackers;

/// <summary>The body of Ashby's <c>assessment.update</c>. With a result in it, the assessment is complete.</summary>
internal sealed record AshbyUpdate([property: JsonPropertyName("assessment_id")] Guid Candidate, long Timestamp)
{
    private const string WithdrawnReason = "The invitation was withdrawn.";
    private const JsonIgnoreCondition IfNull = JsonIgnoreCondition.WhenWritingNull;

    [JsonPropertyName("assessment_status"), JsonIgnore(Condition = IfNull)]
    public AshbyValue? Status { get; init; }

    [JsonPropertyName("assessment_profile_url"), JsonIgnore(Condition = IfNull)]
    public AshbyValue? Report { get; init; }

    [JsonPropertyName("assessment_result"), JsonIgnore(Condition = IfNull)]
    public AshbyValue? Result { get; init; }

    [JsonPropertyName("cancelled_reason"), JsonIgnore(Condition = IfNull)]
    public AshbyValue? Reason { get; init; }

    public IReadOnlyList<AshbyValue> Metadata { get; init; } = [];

    public static AshbyUpdate CreateCanceled(Guid candidate, DateTimeOffset now, string reason = WithdrawnReason) =>
        new(candidate, now.ToUnixTimeMilliseconds()) { Reason = new("canceled", "Canceled", "string", reason) };

    /// <summary>A candidate's current state. An expired invitation isn't canceled, since it can be extended.</summary>
    public static AshbyUpdate Of(TrackedResult result, DateTimeOffset now, Uri site)
    {
        if (result is { Percent: null, Candidate.Status: InvitationStatus.Withdrawn })
        {
            return CreateCanceled(result.Candidate.Id, now);
        }

        var update = new AshbyUpdate(result.Candidate.Id, now.ToUnixTimeMilliseconds())
        {
            Status = new("status", "Status", "string", result.Status),
            Metadata = [.. result.Facts.Select(ToValue)],
        };
        if (result.Percent is not { } percent)
        {
            return update;
        }

        return update with
        {
            Report = new("report", "Report", "url", new Uri(site, result.Report).AbsoluteUri),
            Result = new("score", "Score (%)", "numeric_score", percent),
        };
    }

    private static AshbyValue ToValue(TrackedFact fact)
    {
        var type = fact.Value is string ? "string" : "numeric_duration_minutes";
        return new AshbyValue(fact.Id, fact.Label, type, fact.Value);
    }
}

/// <summary>A value as Ashby shows it.</summary>
internal sealed record AshbyValue(string Identifier, string Label, string Type, object Value);
