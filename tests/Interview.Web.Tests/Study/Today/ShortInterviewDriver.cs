using System.Globalization;
using System.Net;
using AngleSharp.Html.Dom;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;
using Interview.Web.Library.Answering;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Study.Today;

/// <summary>Takes a ten-minute interview over HTTP.</summary>
internal static class ShortInterviewDriver
{
    /// <summary>Answers every step up to the given one, and returns that step's page.</summary>
    public static async Task<IHtmlDocument> CompleteInterview(
        this HttpClient browser, string url, QuestionBank bank, bool isCorrect, string until = "Summary")
    {
        var page = await browser.Page(url);
        while (page.GetStep() is var step && step != until && step != "Summary")
        {
            var form = step == "Check" ? "form.question" : "#reply";
            using var response = await browser.Submit(url, form, CreateFields(page, bank, isCorrect));
            Assert.Equal(HttpStatusCode.Redirect, response.StatusCode);
            page = await browser.Page(url);
            Assert.NotEqual(step, page.GetStep(), StringComparer.Ordinal);
        }

        return page;
    }

    /// <summary>Answers every step. From the interview's question on, it's right if the learner knows that.</summary>
    public static async Task CompleteInterview(
        this HttpClient browser, string url, QuestionBank bank, Predicate<Question> knows)
    {
        var page = await browser.CompleteInterview(url, bank, isCorrect: false, until: "Check");
        if (page.GetStep() == "Check")
        {
            await browser.CompleteInterview(url, bank, knows(GetQuestion(page, bank)));
        }
    }

    public static string GetStep(this IHtmlDocument page) =>
        page.QuerySelector(".short-interview")!.GetAttribute("data-step")!;

    private static (string, string)[] CreateFields(IHtmlDocument page, QuestionBank bank, bool isCorrect)
    {
        var options = GetValues(page, "option");
        var ask = page.QuerySelector("#curveball .prompt")?.TextContent;
        var drill = bank.Mocks.SelectMany(mock => bank.Scripts.GetScript(mock).Drills)
            .FirstOrDefault(script => script.Predictions.Any(prediction => prediction.Ask == ask));
        return page.GetStep() switch
        {
            "Opening" or "FollowUp" => [("answer", "My words.")],
            "Check" when isCorrect => Solve(GetQuestion(page, bank)),
            "Check" => [("help", "reveal")],
            "Prediction" =>
                [("option", drill!.Predictions.First(item => item.Ask == ask).Options[isCorrect ? 0 : 1])],
            "Fix" => [("option", drill!.Options.First(fix => fix.Holds == isCorrect).Text)],
            _ when options.Length > 0 => [("option", isCorrect ? options[0] : options[^1])],
            _ => isCorrect ? [.. GetValues(page, "points").Select(point => ("points", point))] : [],
        };
    }

    private static Question GetQuestion(IHtmlDocument page, QuestionBank bank)
    {
        var hash = GetValues(page, "content")[0];
        return bank.Questions.First(question => question.ContentHash == hash);
    }

    private static (string, string)[] Solve(Question question) => question switch
    {
        ChoiceQuestion choice =>
        [
            .. QuestionCardState.CreateItem(question).OptionOrder.Index()
                .Where(option => choice.Options[option.Item].IsRight)
                .Select(option => ("answer", option.Index.ToString(CultureInfo.InvariantCulture))),
        ],
        NumericQuestion => [("answer", question.RightAnswer.Plain.Split(' ')[0])],
        _ => [("answer", question.Mark("true").Score >= 1 ? "true" : "false")],
    };

    private static string[] GetValues(IHtmlDocument page, string name) =>
        [.. page.QuerySelectorAll($"main [name={name}]").Select(field => field.GetAttribute("value")!)];
}
