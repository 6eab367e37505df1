using System.Collections.Immutable;
using System.Text.Json;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>A curator's decision to update a set's open tests.</summary>
/// <param name="Basis">The <see cref="PendingUpdate.Basis"/> that they saw.</param>
public sealed record SetUpdateRequest(string Basis)
{
    /// <summary>What they chose for the preview's <see cref="SetUpdatePreview.EarlierTexts"/>.</summary>
    public ImmutableArray<EarlierTextChoice> Choices { get; init; } = [];

    /// <inheritdoc/>
    public bool Equals(SetUpdateRequest? other) => Serialize() == other?.Serialize();

    /// <inheritdoc/>
    public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(Basis);

    /// <summary>Returns the request that's waiting for approval, or null.</summary>
    internal static SetUpdateRequest? Find(QuestionSetRow set) =>
        set is { IsInReview: true, RequestedUpdate: { } json }
            ? JsonSerializer.Deserialize<SetUpdateRequest>(json)
            : null;

    internal string Serialize() => JsonSerializer.Serialize(this);
}
