using System.Runtime.Serialization;
using Interview.Data.Teams.Reports;
using Interview.Web.Shared;

namespace Interview.Web.Hiring.Messages;

/// <summary>The recipients and messages posted to <see cref="DecisionsPage"/>.</summary>
/// <remarks>Earlier releases posted a separate form for each decision, named after it.</remarks>
internal sealed class DecisionsInput
{
    [DataMember(Name = "_handler")]
    public string? FormName { get; set; }

    public string[]? Advance { get; set; }

    public string[]? Decline { get; set; }

    public string? AdvanceMessage { get; set; }

    public string? DeclineMessage { get; set; }

    public string? Keep { get; set; }

    [DataMember(Name = "candidate")]
    public string[]? LegacyCandidates { get; set; }

    [DataMember(Name = "message")]
    public string? LegacyMessage { get; set; }

    /// <summary>The name of the form, if it's from an earlier release.</summary>
    internal Decision? LegacyForm => FormText.ParseEnum<Decision>(FormName);

    internal bool KeepsMessages => Keep is not null;

    public bool IsSelected(Decision decision, Guid candidate) =>
        GetFields(decision).Candidates?.Contains($"{candidate}", StringComparer.Ordinal) == true;

    public string? FindMessage(Decision decision) =>
        GetFields(decision).Message is { } text ? FormText.NormalizeLines(text) : null;

    private (string[]? Candidates, string? Message) GetFields(Decision decision)
    {
        if (decision == LegacyForm)
        {
            return (LegacyCandidates, LegacyMessage);
        }

        return decision switch
        {
            Decision.Advance => (Advance, AdvanceMessage),
            Decision.Decline => (Decline, DeclineMessage),
            _ => default,
        };
    }
}
