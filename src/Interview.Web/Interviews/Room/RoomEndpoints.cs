using System.Collections.Immutable;
using Interview.Data.Drafts;
using Interview.Data.Mocks;
using Interview.Data.Preferences;
using Interview.Data.Visitors;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Web.Interviews.Coding;
using Interview.Web.Interviews.Solo;
using Interview.Web.Shared;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Room;

/// <summary>A mock interview's form endpoints.</summary>
internal static class RoomEndpoints
{
    public static void MapMocks(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/mock/start", Start);
        routes.MapPost("/mock/room/{key}/join", Join);
        routes.MapPost("/mock/sessions/{id:guid}/act", RoomCommandEndpoints.Execute);
        routes.MapPost("/mock/sessions/{id:guid}/step", SoloEndpoints.Execute);
        routes.MapPut("/mock/sessions/{id:guid}/reply", ReplyEndpoint.Hear);
        routes.MapPost("/mock/sessions/{id:guid}/papers/{paper}", SaveDocument);
        routes.MapPut("/mock/sessions/{id:guid}/papers/{paper}", SaveDraft).WithMetadata(DraftEndpoints.SizeLimit);
        routes.MapPost("/mock/sessions/{id:guid}/swap", SwapRoles);
        routes.MapGet("/mock/sessions/{id:guid}/changes", RoomChangeStream.Stream);
        routes.MapTimedExercises();
        routes.MapCalculator();
    }

    /// <summary>The URL of an interview's room.</summary>
    public static string GetUrl(Guid id) => $"/mock/sessions/{id}";

    public static string GetDocumentUrl(Guid id, MockDocument document) => $"{GetUrl(id)}/papers/{document}";

    /// <summary>
    /// The partner that a form requests, based on the user's own role. Null if the app is the interviewer.
    /// </summary>
    public static Partner? ParsePartner(string? role, DateTimeOffset? at) => role switch
    {
        "candidate" => new Partner(MockRole.Candidate, at),
        "interviewer" => new Partner(MockRole.Interviewer, at),
        _ => null,
    };

    /// <summary>
    /// Creates an interview and redirects to its room. Without a partner, the clock starts immediately.
    /// </summary>
    public static async Task<IResult> CreateRoom(
        MockSessions sessions, Guid user, string mock, InterviewLevel level, int minutes, Partner? partner)
    {
        var id = await sessions.Create(user, mock, level, minutes, partner);
        if (partner is null)
        {
            await sessions.Add(user, id, _ => MockAgenda.StartEvents);
        }

        return TypedResults.LocalRedirect(GetUrl(id));
    }

    private static async Task<IResult> Start(
        [FromForm(Name = "mock")] string? slug,
        [FromForm] string? level,
        [FromForm] string? minutes,
        [FromForm] string? when,
        [FromForm(Name = "partner")] string? role,
        [FromForm(Name = "start")] string? button,
        QuestionBank bank,
        MockSessions sessions,
        SavedSettings settings,
        VisitorAccounts visitors,
        TimeProvider time,
        HttpContext context)
    {
        if (bank.Mocks.FirstOrDefault(mock => mock.Slug == slug) is not { } mock)
        {
            return TypedResults.NotFound();
        }

        var user = await context.EnsureVisitor(visitors);
        var saved = await settings.Get(user, context.RequestAborted);
        var chosenLevel = FormText.ParseEnum<InterviewLevel>(level) ?? saved.Level ?? InterviewLevel.Senior;
        var length = ParseLength(minutes) ?? mock.Minutes;

        // "Drills only" and "I'll be the interviewer" win over the choice of who interviews.
        var way = button ?? role;
        if (ParsePartner(way, AppointmentParser.Parse(when, time.GetUtcNow())) is { } partner)
        {
            return AppointmentParser.FindProblem(when, time.GetUtcNow()) is null
                ? await CreateRoom(sessions, user, mock.Slug, chosenLevel, length, partner)
                : TypedResults.LocalRedirect(MockStart.GetRefusalUrl(mock, when!));
        }

        var mode = FormText.ParseEnum<SoloMode>(way, ignoreCase: true) ?? SoloMode.Alone;
        var id = await sessions.StartSolo(bank, user, mock.Slug, chosenLevel, length, mode);
        return TypedResults.LocalRedirect(GetUrl(id));
    }

    /// <summary>Parses a session's length in minutes. Returns null unless it's one of the offered lengths.</summary>
    private static int? ParseLength(string? text) =>
        FormText.ParseInt(text) is { } minutes && StageDurations.Lengths.Contains(minutes) ? minutes : null;

    private static async Task<IResult> Join(
        string key, MockInvitations invitations, VisitorAccounts visitors, HttpContext context)
    {
        var user = await context.EnsureVisitor(visitors);
        var joined = await invitations.Join(user, key);
        return joined is { } id
            ? TypedResults.LocalRedirect(GetUrl(id))
            : TypedResults.LocalRedirect($"/mock/room/{Uri.EscapeDataString(key)}");
    }

    private static async Task<IResult> SaveDocument(
        Guid id,
        MockDocument paper,
        [FromForm(Name = "text")] string? typed,
        [FromForm] string? number,
        MockDocuments documents,
        HttpContext context)
    {
        var text = (typed ?? "").ReplaceLineEndings("\n");
        if (text.Length > MockDocuments.MaxLength)
        {
            return DraftChange.TooLarge;
        }

        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        var result = await documents.Write(user, id, paper, text, FormText.ParseInt(number));
        return result is DocumentText written
            ? TypedResults.Ok(new { written.Number, IsSaved = written.Text == text })
            : TypedResults.NotFound();
    }

    private static async Task<IResult> SaveDraft(
        Guid id,
        MockDocument paper,
        DraftChange change,
        MockDocuments documents,
        DeletedSubjects subjects,
        HttpContext context)
    {
        var field = paper == MockDocument.Code ? "code" : "text";
        var text = string.Concat(change.GetValues(field));
        if (text.Length > MockDocuments.MaxLength)
        {
            return DraftChange.TooLarge;
        }

        if (context.User.GetVisitorId() is not { } user)
        {
            return await Refuse();
        }

        var result = await documents.Write(user, id, paper, text, change.Number);
        if (result is not DocumentText written)
        {
            return await Refuse();
        }

        return DraftChange.CreateResponse(
            text,
            new(written.Text, written.Number),
            otherText => new Dictionary<string, string[]>(StringComparer.Ordinal) { [field] = [otherText] });

        async Task<IResult> Refuse() =>
            await subjects.IsMockDeleted(id) ? DraftChange.Deleted : TypedResults.NotFound();
    }

    private static async Task<IResult> SwapRoles(
        Guid id,
        QuestionBank bank,
        MockSessions sessions,
        MockInvitations invitations,
        HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user
            || await sessions.Find(user, id, context.RequestAborted) is not { } session)
        {
            return TypedResults.NotFound();
        }

        var nextSlug = TimedExercise.Of(session, bank) is { } coding
            ? TimedExerciseEndpoints.GetNextExercise(coding.Exercise, bank)
            : PickNextMock(bank.Mocks, session.Mock);
        var swap = await sessions.Swap(user, id, nextSlug);
        if (swap is Guid created)
        {
            return TypedResults.LocalRedirect(GetUrl(created));
        }

        // If the partner swapped first, follow them to the session that they created.
        var nextSessionId = await invitations.JoinNextSession(user, id) ?? session.NextSession;
        return TypedResults.LocalRedirect(GetUrl(nextSessionId ?? id));
    }

    /// <summary>Picks another mock of the same kind, most frequently asked first.</summary>
    private static string PickNextMock(ImmutableArray<MockInterview> mocks, string slug)
    {
        var isDesign = mocks.FirstOrDefault(mock => mock.Slug == slug)?.IsDesign ?? true;
        var sameKind = mocks
            .Where(mock => mock.IsDesign == isDesign)
            .OrderBy(mock => mock.Rank ?? int.MaxValue)
            .ToList();
        var currentIndex = sameKind.FindIndex(mock => mock.Slug == slug);
        return sameKind[(currentIndex + 1) % sameKind.Count].Slug;
    }
}
