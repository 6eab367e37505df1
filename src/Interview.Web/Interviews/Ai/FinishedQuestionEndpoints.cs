using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Mocks.Ai;
using Interview.Mocks.Prompts;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Interview.Web.Library.Answering;
using Interview.Web.Library.Answering.Feedback;
using Interview.Web.Library.Answering.Parts;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Ai;

/// <summary>
/// Asks a model about a question that the learner has finished. A request names it with an
/// <see cref="AnswerReceipt"/>, and the server writes the prompt.
/// </summary>
internal sealed class FinishedQuestionEndpoints(
    QuestionBank bank,
    AnswerReceiptProtector receipts,
    FinishedQuestions questions,
    TimedActivities activities,
    LocalInstallation installation,
    AiEndpoints ai)
{
    /// <summary>This has room for the receipt of the longest answers.</summary>
    private const int MaxRequestBytes = 400_000;

    public static void Map(IEndpointRouteBuilder routes)
    {
        var asks = routes.MapGroup("").WithMetadata(new RequestSizeLimitAttribute(MaxRequestBytes));
        asks.MapPut(
            RubricInput.ReplyUrl,
            (Request body, FinishedQuestionEndpoints endpoints, HttpContext context) => endpoints.Hear(body, context));
        asks.MapPut(
            "/speak/why",
            (Request body, FinishedQuestionEndpoints endpoints, HttpContext context) => endpoints.Ask(body, context));
    }

    /// <summary>Has the model hear a written answer.</summary>
    private Task<IResult> Hear(Request body, HttpContext context) => Authorize(body, context, (receipt, card) =>
    {
        var prompt = card?.Question is OpenQuestion open && receipt.Words.Length > 0
            ? new AnswerPrompt(open.Prompt.Plain, [.. open.Rubric.Select(point => point.Text.Plain)], receipt.Words)
            : null;
        return ai.Hear(prompt, context, key: null, Task.FromResult);
    });

    /// <summary>Has the model answer the learner's own question.</summary>
    private async Task<IResult> Ask(Request body, HttpContext context)
    {
        if (string.IsNullOrWhiteSpace(body.Question))
        {
            return AiEndpoints.Refuse("Type your question first.");
        }

        if (body.Question.Length > WhyPrompt.MaxQuestionLength)
        {
            var limit = Numbers.FormatCount(WhyPrompt.MaxQuestionLength);
            return AiEndpoints.Refuse($"{ChatResult.TooLong.Error} Shorten your question to {limit} characters.");
        }

        return await Authorize(body, context, (receipt, card) =>
        {
            var prompt = card is null
                ? new WhyPrompt(receipt.Material!, receipt.Words, body.Question)
                : new QuestionMaterial(bank, card).CreatePrompt(body.Question);
            return ai.Ask(prompt, context);
        });
    }

    /// <summary>Goes on only if the learner has finished the question, and it isn't in a running exam.</summary>
    /// <param name="next">Gets the question, or null if the receipt has its own material.</param>
    private async Task<IResult> Authorize(
        Request body, HttpContext context, Func<AnswerReceipt, QuestionCardState?, Task<IResult>> next)
    {
        var cancel = context.RequestAborted;
        var receipt = receipts.Unprotect(body.Receipt, context.User.GetVisitorId());
        var card = receipt is { Material: null } ? await questions.Find(receipt, cancel) : null;
        if (receipt is null || (receipt.Material is null && card is null))
        {
            return AiEndpoints.Refuse(
                "The model answers only about a question that you've finished.", StatusCodes.Status403Forbidden);
        }

        // A visitor can put any text into a question of their own, so only the model's owner may ask about one.
        if (OwnQuestions.IsOwn(receipt.QuestionId) && !installation.IsOwner(context))
        {
            return AiEndpoints.Refuse("This site's model doesn't answer about questions that you wrote or imported.");
        }

        if (await activities.IsInRunningExam(receipt.Learner, receipt.QuestionId, cancel))
        {
            return AiEndpoints.Refuse("This question is in an exam that you're taking. Finish the exam first.");
        }

        return await next(receipt, card);
    }

    /// <summary>What a page sends.</summary>
    /// <param name="Receipt">The protected <see cref="AnswerReceipt"/> that the page was given.</param>
    /// <param name="Question">What the learner wants to know.</param>
    private sealed record Request(string? Receipt, string? Question);
}
