using System.Text.Json.Serialization;

namespace Interview.Data.Hiring.Assessing;

/// <summary>The life cycle of an invitation. The numbers are stored, and the API uses the names.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<InvitationStatus>))]
public enum InvitationStatus
{
    /// <summary>The candidate hasn't started yet.</summary>
    [JsonStringEnumMemberName("invited")]
    Invited = 0,

    /// <summary>The invitation email failed. Its link still works.</summary>
    [JsonStringEnumMemberName("undelivered")]
    Undelivered = 1,

    /// <summary>The candidate's clock is running.</summary>
    [JsonStringEnumMemberName("started")]
    Started = 2,

    /// <summary>The candidate submitted, or ran out of time.</summary>
    [JsonStringEnumMemberName("finished")]
    Finished = 3,

    /// <summary>The candidate didn't start by the deadline.</summary>
    [JsonStringEnumMemberName("expired")]
    Expired = 4,

    /// <summary>The team withdrew the invitation, or the candidate deleted their data.</summary>
    [JsonStringEnumMemberName("withdrawn")]
    Withdrawn = 5,
}
