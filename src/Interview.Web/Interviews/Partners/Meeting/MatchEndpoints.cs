using Interview.Data.Mocks;
using Interview.Data.Partners;
using Interview.Questions;
using Interview.Web.Interviews.Partners.Finding;
using Interview.Web.Interviews.Room;
using Interview.Web.Interviews.Solo;
using Interview.Web.Shared;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Partners.Meeting;

/// <summary>Endpoints for a match's buttons. Each redirects to a page that shows the current state.</summary>
internal static class MatchEndpoints
{
    public static void MapMatches(this IEndpointRouteBuilder routes)
    {
        var match = routes.MapGroup("/partners/{id:guid}");
        match.MapPost("/agree", Accept);
        match.MapPost("/change", Change);
        match.MapPost("/enter", Enter);
        match.MapPost("/leave", Leave);
        match.MapPost("/pulse", HandleHeartbeat);
    }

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

    private static async Task<IResult> Accept(
        Guid id, [FromForm] string? value, Matches matches, MatchRooms rooms, QuestionBank bank, HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        var mocks = MockRanking.ListInRehearsalOrder(bank).ToList();
        if (mocks.Exists(mock => mock.IsDesign))
        {
            mocks.RemoveAll(mock => !mock.IsDesign);
        }

        if (mocks.Count == 0)
        {
            return TypedResults.LocalRedirect(GetUrl(id));
        }

        var accepted = await matches.Accept(user, id, mocks.ConvertAll(mock => mock.Slug), isShort: value == "short");
        if (accepted is Done && await matches.Find(user, id) is { Kind: MatchOrigin.Now })
        {
            return TypedResults.LocalRedirect(await rooms.EnterAndGetUrl(user, id));
        }

        // If the match has ended, its page says why.
        return TypedResults.LocalRedirect(GetUrl(id));
    }

    private static async Task<IResult> Change(
        Guid id, [FromForm] string? what, [FromForm] string? value, Matches matches, HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        var changed = what switch
        {
            "time" when PartnerSearchEndpoints.ParseUnixTime(value) is { } start =>
                await matches.Reschedule(user, id, start),
            "time" => new MatchRefusal.TimeUnavailable(),
            "note" when FormText.ParseEnum<PartnerNote>(value) is { } note => await matches.SendNote(user, id, note),
            "link" => await matches.SetLink(user, id, ParseLink(value)),
            "excuse" when FormText.ParseEnum<NoShowReason>(value) is { } excuse =>
                await matches.ExplainNoShow(user, id, excuse),
            "never" => await matches.SetBlocked(user, id, value == "yes"),
            _ => new MatchRefusal.InvalidChoice(),
        };
        return TypedResults.LocalRedirect(MatchRefusals.AddToUrl(GetUrl(id), changed));
    }

    private static string? ParseLink(string? value)
    {
        var link = FormText.NormalizeLines(value);
        return link.Length > 0 ? link : null;
    }

    private static async Task<IResult> Enter(Guid id, MatchRooms rooms, HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        return TypedResults.LocalRedirect(await rooms.EnterAndGetUrl(user, id));
    }

    /// <summary>
    /// Ends the match if it's still active, and redirects to the queue, a solo mock, or the match's page.
    /// </summary>
    private static async Task<IResult> Leave(
        Guid id,
        [FromForm] string? value,
        Matches matches,
        MatchRooms rooms,
        MockSessions sessions,
        QuestionBank bank,
        HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        if (value == "other")
        {
            await rooms.CancelUnconfirmed(user, id);
        }
        else
        {
            await rooms.Leave(user, id);
        }

        var match = await matches.Find(user, id);
        var url = value switch
        {
            "now" => PartnerQueueEndpoints.Url,
            "app" when match is not null => await ContinueWithApp(user, match, sessions, bank) ?? GetUrl(id),
            _ => GetUrl(id),
        };
        return TypedResults.LocalRedirect(url);
    }

    /// <summary>Returns the URL of the user's own session, starting it if needed, or null if they have none.</summary>
    private static async Task<string?> ContinueWithApp(
        Guid user, MatchView match, MockSessions sessions, QuestionBank bank)
    {
        if (match.OwnSession is { } session)
        {
            return RoomEndpoints.GetUrl(session);
        }

        if (match.OwnMock is null)
        {
            return null;
        }

        var started = await sessions.StartSolo(bank, user, match.OwnMock, match.OwnLevel, match.Time.Minutes);
        return RoomEndpoints.GetUrl(started);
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
