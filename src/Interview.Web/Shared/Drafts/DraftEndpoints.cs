using System.Text.Encodings.Web;
using System.Text.Json;
using Interview.Data.Drafts;
using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Open;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Shared.Drafts;

/// <summary>The endpoints that save drafts of forms and answers.</summary>
internal static class DraftEndpoints
{
    /// <summary>Fits the longest answer or document at up to six bytes per character in JSON.</summary>
    public static readonly RequestSizeLimitAttribute SizeLimit = new(3_000_000);

    /// <summary>Fits the longest draft of a form in UTF-8, which is how browsers send it.</summary>
    private static readonly RequestSizeLimitAttribute FormSizeLimit = new(3L * FormDrafts.MaxTextLength);

    // The text is only ever written into a page as an attribute, which the renderer encodes.
    private static readonly JsonSerializerOptions RelaxedJsonOptions =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static IServiceCollection AddDrafts(this IServiceCollection services) => services
        .AddSingleton<PendingAnswers>()
        .AddHostedService(provider => provider.GetRequiredService<PendingAnswers>());

    public static void MapDrafts(this IEndpointRouteBuilder routes)
    {
        routes.MapPut("/drafts/form", WriteForm).WithMetadata(FormSizeLimit);
        routes.MapPut("/drafts/answers/{session:guid}/{index:int}", WriteAnswer).WithMetadata(SizeLimit);
    }

    /// <summary>Gets the URL of a form's draft.</summary>
    public static string GetFormUrl(string name) => $"/drafts/form?name={Uri.EscapeDataString(name)}";

    /// <summary>Gets the URL prefix of a session's typed answers.</summary>
    public static string GetAnswerUrlPrefix(Guid session) => $"/drafts/answers/{session}/";

    /// <summary>Gets the URL of a typed answer.</summary>
    public static string GetAnswerUrl(Guid session, int index) => $"{GetAnswerUrlPrefix(session)}{index}";

    /// <summary>Serializes a form's fields for its draft.</summary>
    public static string SerializeFields(Dictionary<string, string[]> fields) =>
        fields.Count == 0 ? "" : JsonSerializer.Serialize(fields, RelaxedJsonOptions);

    /// <summary>Creates the function that turns a typed text into a submission for its question.</summary>
    public static Func<Question, string, string> CreateReader(string text)
    {
        // Normalize here, because the transaction runs without this visitor's culture.
        var normalized = TypedNumber.Normalize(text);
        return (question, typed) =>
        {
            if (question is OpenQuestion)
            {
                return OpenQuestion.Submission(found: "", typed);
            }

            var acceptsNumbers = QuestionKinds.Get(question).GetTypedInput(question) is { AcceptsNumbers: true };
            return acceptsNumbers ? normalized : typed;
        };
    }

    private static async Task<IResult> WriteForm(
        string name,
        DraftChange change,
        FormDrafts drafts,
        DeletedSubjects subjects,
        VisitorAccounts visitors,
        HttpContext context)
    {
        if (change.Owner is { } owner && owner != context.User.GetVisitorId())
        {
            return await subjects.IsUserDeleted(owner) ? DraftChange.Deleted : TypedResults.NotFound();
        }

        if (name.Any(char.IsControl))
        {
            return TypedResults.NotFound();
        }

        var fields = (change.Fields ?? []).Keys.ToDictionary(field => field, change.GetValues, StringComparer.Ordinal);
        var text = SerializeFields(fields);
        var user = await context.EnsureVisitor(visitors);
        var stored = await drafts.Write(user, name, new Draft(text, change.Number));
        if (stored is null)
        {
            var isDeleted = name.Length <= FormDrafts.MaxNameLength && await subjects.IsFormDeleted(user, name);
            return isDeleted ? DraftChange.Deleted : DraftChange.TooLarge;
        }

        return DraftChange.CreateResponse(
            text, stored, json => JsonElement.Parse(json.Length == 0 ? "{}" : json), user);
    }

    [DefersCookieCheck]
    private static async Task<IResult> WriteAnswer(
        Guid session,
        int index,
        DraftChange change,
        TypedAnswers answers,
        PendingAnswers pending,
        DeletedSubjects subjects,
        HttpContext context)
    {
        var gaps = change.GetValues("answer");
        var text = gaps.Length == 1 ? gaps[0] : JoinGaps(gaps);
        if (text.Length > TypedAnswers.MaxTextLength)
        {
            return DraftChange.TooLarge;
        }

        if (context.User.GetVisitorId() is not { } user || context.Features.Get<DeferredCookieCheck>() is not { } check)
        {
            return await RefuseAnswer(session, subjects, isSignedOut: false);
        }

        var draft = new Draft(text, change.Number);
        var reader = CreateReader(text);
        var isTooLong = false;
        var isSignedOut = false;
        var stored = await pending.Save((user, session, index), text, async receivedAt =>
        {
            if (!await check.IsValid())
            {
                isSignedOut = check.HasAccount;
                return null;
            }

            var result = await answers.Write(user, session, index, draft, reader, receivedAt);
            isTooLong = result is SessionRefusal.TextTooLong;
            return result is Draft saved ? saved : null;
        });
        if (isTooLong)
        {
            return DraftChange.TooLarge;
        }

        return stored is null
            ? await RefuseAnswer(session, subjects, isSignedOut)
            : DraftChange.CreateResponse(text, stored, storedText => ToFields(storedText, gaps.Length));
    }

    private static async Task<IResult> RefuseAnswer(Guid session, DeletedSubjects subjects, bool isSignedOut)
    {
        if (await subjects.IsSessionDeleted(session))
        {
            return DraftChange.Deleted;
        }

        return isSignedOut ? Results.Text("", statusCode: StatusCodes.Status401Unauthorized) : Results.NotFound();
    }

    private static object ToFields(string text, int gapCount) =>
        new { Answer = gapCount > 1 ? text.Split(ClozeQuestion.Separator) : [text] };

    private static string JoinGaps(string[] gaps) =>
        string.Join(ClozeQuestion.Separator, gaps.Select(gap => gap.Replace(ClozeQuestion.Separator, ' ')));
}
