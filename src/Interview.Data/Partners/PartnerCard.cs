using Interview.Mocks.Sessions;

namespace Interview.Data.Partners;

/// <summary>The details about a partner that a user can see.</summary>
/// <param name="Languages">The languages that both speak.</param>
/// <param name="Interviews">The number of partner interviews that they've conducted.</param>
public sealed record PartnerCard(InterviewLevel Level, Languages Languages, int Interviews)
{
    /// <summary>The partner's display name, or null until both have accepted.</summary>
    public string? Name { get; init; }

    internal static PartnerCard Of(PartnerUser partner, PartnerUser reader) =>
        new(partner.Row.Level, partner.Row.Languages & reader.Row.Languages, partner.Interviews);
}
