using System.Globalization;
using Interview.Data.Partners;
using Interview.Mocks.Sessions;
using Interview.Web.Interviews.Partners.Meeting;
using Interview.Web.Shared;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Partners.Finding;

/// <summary>The form endpoints for finding a partner.</summary>
internal static class PartnerSearchEndpoints
{
    public const string HomeUrl = "/partners";

    public static void MapPartnerSearch(this IEndpointRouteBuilder routes)
    {
        routes.MapPost($"{HomeUrl}/times", SaveAvailability);
        routes.MapPost($"{HomeUrl}/calendar/replace", RotateCalendarKey);
        routes.MapPartnerQueue();
    }

    /// <summary>The key that identifies an offer in a form.</summary>
    public static string GetOfferKey(PartnerOffer offer) =>
        FormattableString.Invariant($"{offer.Time.Start.ToUnixTimeSeconds()} {offer.Partner.Level}");

    /// <summary>Parses a form value in seconds since 1970.</summary>
    public static DateTimeOffset? ParseUnixTime(string? text) =>
        uint.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;

    /// <summary>Saves the hours, then acts on the button's value: look, stop, or an offer's key.</summary>
    private static async Task<IResult> SaveAvailability(
        [FromForm] string[] hours,
        [FromForm] string? zone,
        [FromForm] string? act,
        PartnerProfiles profiles,
        Matchmaker matchmaker,
        HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.LocalRedirect(HomeUrl);
        }

        var marked = MarkedHours.Parse(hours);
        var saved = await profiles.SetAvailability(user, [.. marked], zone ?? "");
        if (saved is Refusal)
        {
            return TypedResults.LocalRedirect(MatchRefusals.AddToUrl(HomeUrl, saved));
        }

        if (ParseOfferKey(act) is { } offer)
        {
            var match = await matchmaker.StartSearch(user, offer);
            return TypedResults.LocalRedirect(match is { } id ? MatchEndpoints.GetUrl(id) : $"{HomeUrl}?taken=yes");
        }

        if (act == "look")
        {
            await matchmaker.StartSearch(user);
        }
        else if (act == "stop")
        {
            await matchmaker.Stop(user);
        }

        return TypedResults.LocalRedirect(HomeUrl);
    }

    private static (DateTimeOffset Start, InterviewLevel Level)? ParseOfferKey(string? key)
    {
        if (key?.Split(' ') is not [var time, var levelName])
        {
            return null;
        }

        var start = ParseUnixTime(time);
        var level = FormText.ParseEnum<InterviewLevel>(levelName);
        if (start is null || level is null)
        {
            return null;
        }

        return (start.Value, level.Value);
    }

    private static async Task<IResult> RotateCalendarKey(
        PartnerProfiles profiles, HttpContext context)
    {
        if (context.User.GetVisitorId() is { } user)
        {
            await profiles.ReplaceCalendarKey(user);
        }

        return TypedResults.LocalRedirect($"{HomeUrl}?calendar=new#calendar");
    }
}
