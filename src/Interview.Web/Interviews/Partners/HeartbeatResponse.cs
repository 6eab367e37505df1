namespace Interview.Web.Interviews.Partners;

/// <summary>The response to an open page's heartbeat. See partners.js.</summary>
/// <param name="State">A token that changes when the page is out of date.</param>
internal sealed record HeartbeatResponse(string State = "")
{
    /// <summary>The URL to navigate to, or null to stay on the page.</summary>
    public string? Go { get; init; }

    /// <summary>The ID of a form to submit, if any.</summary>
    public string? Send { get; init; }

    /// <summary>Replacement text for page elements, keyed by element ID.</summary>
    public IReadOnlyDictionary<string, string>? Texts { get; init; }
}
