using System.Globalization;
using Interview.Data.Partners;
using Interview.Mocks.Sessions;
using Interview.Web.Shared;

namespace Interview.Web.Interviews.Partners;

/// <summary>Writes and reads the times and offers that buttons post.</summary>
internal static class PartnerFields
{
    /// <summary>The key that identifies an offer in a form.</summary>
    public static string GetOfferKey(PartnerOffer offer) =>
        FormattableString.Invariant($"{offer.Time.Start.ToUnixTimeSeconds()} {offer.Partner.Level}");

    public static (DateTimeOffset Start, InterviewLevel Level)? ParseOfferKey(string? key) =>
        key?.Split(' ') is [var time, var levelName]
        && ParseUnixTime(time) is { } start
        && FormText.ParseEnum<InterviewLevel>(levelName) is { } level
            ? (start, level)
            : null;

    /// <summary>Parses a form value in seconds since 1970.</summary>
    public static DateTimeOffset? ParseUnixTime(string? text) =>
        uint.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;
}
