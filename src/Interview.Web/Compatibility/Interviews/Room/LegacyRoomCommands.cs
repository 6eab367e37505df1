using Interview.Data.Mocks;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Mocks.Verdicts;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Room;

/// <summary>The commands of a solo conversation, from data format 6 or earlier.</summary>
internal static class LegacyRoomCommands
{
    /// <summary>Pages of earlier releases poll for the interviewer's turn. The room says that none will come.</summary>
    public static async Task<IResult> RedirectTurn(
        Guid id, [FromForm] string? _, MockSessions sessions, HttpContext context)
    {
        var session = await sessions.Find(context.User.GetVisitorId(), id, context.RequestAborted);
        return session is { IsAlone: true }
            ? TypedResults.LocalRedirect(RoomEndpoints.GetUrl(id))
            : TypedResults.NotFound();
    }

    /// <summary>Ends a conversation that has no interviewer, and stores its result.</summary>
    public static NewMockEvent[] EndConversation(Round round) =>
    [
        new(MockRole.Interviewer, MockEventKind.Ended),
        .. RoundVerdict.Compute(round, new ReviewLog(round.Session.Events)).ToEvents(round),
    ];
}
