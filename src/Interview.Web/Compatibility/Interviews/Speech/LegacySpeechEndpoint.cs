using Interview.Data.Mocks;
using Interview.Mocks.Rounds;
using Interview.Questions;
using Interview.Web.Interviews.Ai;
using Interview.Web.Shared;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Speech;

/// <summary>Reads the interviewer's lines aloud, for the pages of earlier releases.</summary>
internal static class LegacySpeechEndpoint
{
    /// <summary>
    /// Synthesizes an interviewer's line. It takes a line number instead of text, so callers can synthesize only their
    /// own round.
    /// </summary>
    public static async Task<IResult> Speak(
        Guid id,
        [FromForm] string? line,
        SpeechClient endpoint,
        AiRateLimiter limits,
        QuestionBank bank,
        MockSessions sessions,
        HttpContext context)
    {
        var cancel = context.RequestAborted;
        if (!endpoint.CanSynthesize)
        {
            return SpeechEndpoints.CreateErrorResult(StatusCodes.Status404NotFound);
        }

        var words = await FindLineText(id, line, bank, sessions, context);
        if (string.IsNullOrEmpty(words))
        {
            return SpeechEndpoints.CreateErrorResult(StatusCodes.Status404NotFound);
        }

        if (!limits.Allow(context, AiRequestKind.Speech, count: 1))
        {
            return SpeechEndpoints.CreateErrorResult(StatusCodes.Status429TooManyRequests);
        }

        if (await endpoint.Synthesize(words, cancel) is { } sound)
        {
            return TypedResults.Bytes(sound, "audio/mpeg");
        }

        return SpeechEndpoints.CreateErrorResult(StatusCodes.Status502BadGateway);
    }

    /// <summary>The text of a line in the visitor's own solo round. Null or empty if there's none to speak.</summary>
    private static async Task<string?> FindLineText(
        Guid id, string? line, QuestionBank bank, MockSessions sessions, HttpContext context)
    {
        var session = await sessions.Find(context.User.GetVisitorId(), id, context.RequestAborted);
        if (session is not { IsAlone: true })
        {
            return null;
        }

        var mock = bank.FindMock(session);
        var number = FormText.ParseInt(line) ?? 0;
        if (mock is null || number <= 0)
        {
            return null;
        }

        return await SpeechText.Render(mock, session, number, context.RequestServices);
    }
}
