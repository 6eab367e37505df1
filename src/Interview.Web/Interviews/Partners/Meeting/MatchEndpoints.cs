using Interview.Data.Partners;
using Interview.Web.Interviews.Room;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Interviews.Partners.Meeting;

/// <summary>A match's URLs, and the heartbeat of its open pages.</summary>
internal static class MatchEndpoints
{
    public static void MapMatches(this IEndpointRouteBuilder routes) =>
        routes.MapPost("/partners/{id:guid}/pulse", HandleHeartbeat);

    /// <summary>The URL of a match's page.</summary>
    public static string GetUrl(Guid id) => $"/partners/{id}";

    /// <summary>A value that changes when a match's page is out of date.</summary>
    public static string GetStateToken(MatchView match) => string.Join(
        ' ',
        match.State,
        match.Time.Start.ToUnixTimeSeconds(),
        (match.HasAgreed, match.NeedsConfirming, match.IsOpen, match.IsPartnerHere, match.IsPartnerLate),
        (match.PartnerNote, match.Link, match.TakeoverAt is null, match.Feedback is null));

    /// <summary>Enters the current session and returns its URL, or else the URL of the match's page.</summary>
    public static async Task<string> EnterAndGetUrl(this MatchRooms rooms, Guid user, Guid id)
    {
        var entered = await rooms.Enter(user, id);
        return entered is { } session ? RoomEndpoints.GetUrl(session) : GetUrl(id);
    }

    private static async Task<IResult> HandleHeartbeat(
        Guid id, Matches matches, MatchRooms rooms, HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        var match = await matches.Find(user, id);
        if (match is null)
        {
            return TypedResults.NotFound();
        }

        if (match is { State: MatchState.Agreed, HasArrived: true } or { IsUnaware: true })
        {
            await rooms.RecordHeartbeat(user, id);
            match = await matches.Find(user, id) ?? match;
        }

        return TypedResults.Ok(new HeartbeatResponse(GetStateToken(match))
        {
            Send = match is { Kind: MatchOrigin.Now, IsOpen: true, HasArrived: false } ? "enter" : null,
        });
    }
}
