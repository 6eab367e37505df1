using System.Text.Json.Serialization;
using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Practice;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Open;
using Interview.Web.Library.Answering;
using Interview.Web.Library.Answering.Parts;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Offline;

/// <summary>Selects the questions for offline practice, and accepts their answers when the device reconnects.</summary>
internal static class OfflineQuestions
{
    public const string Url = "/practice/offline";

    private const int DefaultLevel = 3;
    private const int MinQuestions = 20;
    private const int MaxQuestions = 60;

    public static void MapOfflineAnswers(this IEndpointRouteBuilder routes) =>
        routes.MapPut($"{Url}/answers/{{id:guid}}", SaveAnswer);

    /// <summary>Lists one question for each of today's next topics, as far as its minutes go.</summary>
    public static List<string> ListPlanned(DailyPlan? day)
    {
        if (day?.List[Activity.Topics] is not { IsDone: false } topics)
        {
            return [];
        }

        var coached = day.Coached;
        var count = (int)Math.Ceiling(topics.Minutes * (1 - topics.Progress) / coached.Progress.Pace.QuestionMinutes);
        var questions = coached.Queue.List().Select(next => coached.Planner.Steps.FindQuestion(next.Subject));
        return [.. questions.OfType<string>().Take(Math.Min(count, MaxQuestions))];
    }

    /// <summary>
    /// Chooses the questions for today's topics, then for other topics. The omitted kinds need a server.
    /// </summary>
    public static IEnumerable<Question> Choose(DailyPlan? day, BankSyllabus syllabus, QuestionBank bank)
    {
        var listed = ListPlanned(day);
        var topics = day?.Coached.Progress.Topics ?? syllabus.WithOwnQuestions([]).Topics;
        var level = day?.Goal.Level ?? DefaultLevel;

        // The topics take turns: each one's first unanswered question, then each one's second, and so on.
        var next = topics
            .Select(topic => topic.QuestionsFor(level).Select(question => question.Id))
            .SelectMany(ids => ids.Where(IsUnanswered).Index())
            .OrderBy(question => question.Index)
            .Select(question => question.Item);
        var seed = (ulong)(day?.Date.DayNumber ?? 0);
        return listed.Union(next, StringComparer.Ordinal)
            .Select(id => bank.Find(id) ?? day?.Own.FirstOrDefault(own => own.Id == id))
            .OfType<Question>()
            .Where(question => question is not (DrillQuestion or OpenQuestion or CodeQuestion))
            .Take(Math.Clamp(listed.Count, MinQuestions, MaxQuestions))
            .Select(question => question.Draw(seed));

        bool IsUnanswered(string id) => day is null || !day.Learner.Answers.Skills.ContainsKey(id);
    }

    /// <summary>A device keeps an answer until it's accepted or permanently rejected (422).</summary>
    private static async Task<IResult> SaveAnswer(
        Guid id,
        OfflineAnswer answer,
        QuestionBank bank,
        OwnQuestions own,
        PracticeCards cards,
        OfflineSnapshots snapshots,
        VisitorAccounts visitors,
        HttpContext context)
    {
        if (answer.Owner is { } owner && owner != context.User.GetVisitorId())
        {
            return TypedResults.NotFound("It's another learner's answer.");
        }

        var found = bank.Find(answer.Question ?? "") ?? await own.Find(answer.Owner, answer.Question ?? "");
        var answered = found is null ? null : await snapshots.Find(found, answer.Content ?? "");
        if (answered is null)
        {
            return TypedResults.UnprocessableEntity("The question has changed since it was answered.");
        }

        var question = answered.Draw(answer.Seed);
        var shown = AnswerParts.Combine(question, answer.Parts ?? []);
        var text = OptionPositions.ToSubmission(question, PracticeOrder.Compute(question), shown);
        var previousTry = Guid.TryParse(answer.PreviousTry, out var parsed) ? parsed : (Guid?)null;
        var user = await context.EnsureVisitor(visitors);
        var result = await cards.AnswerOffline(
            user,
            question,
            new CardAnswer(answer.IsRevealed ? null : text, answer.Hints, answer.Confidence),
            new OfflineAttempt(id, previousTry, TimeSpan.FromSeconds(answer.SecondsAgo)));
        return result switch
        {
            GivenAnswer or AnswerRefusal.AlreadySaved or AnswerRefusal.NoTriesLeft => TypedResults.NoContent(),
            Refusal.NotFound => TypedResults.NotFound("The previous try hasn't arrived yet."),
            Refusal refusal => TypedResults.UnprocessableEntity(refusal.Message),
        };
    }
}

/// <summary>An answer as a device sends it.</summary>
/// <param name="Owner">The learner that the page was rendered for, or null if there wasn't one yet.</param>
/// <param name="Question">The question's id.</param>
/// <param name="Content">The hash of the text that was answered.</param>
/// <param name="Seed">Which variant it was.</param>
/// <param name="Parts">The values of the inputs.</param>
/// <param name="SecondsAgo">
/// The answer's age. A device measures elapsed time correctly even if its clock is wrong.
/// </param>
internal sealed record OfflineAnswer(
    Guid? Owner, string? Question, string? Content, ulong Seed, string?[]? Parts, int SecondsAgo)
{
    /// <summary>The ID of the try before this one, if any.</summary>
    public string? PreviousTry { get; init; }

    public int Hints { get; init; }

    public bool IsRevealed { get; init; }

    [JsonPropertyName("certainty")]
    public Confidence? Confidence { get; init; }
}
