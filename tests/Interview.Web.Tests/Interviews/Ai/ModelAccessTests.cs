using System.Net;
using System.Text;
using System.Text.Json;
using AngleSharp.Html.Dom;
using Interview.Data.Questions;
using Interview.Mocks.Ai;
using Interview.Questions;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Questions.Runs;
using Interview.Web.Library.Answering;
using Interview.Web.Tests.Hiring.Assessing;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Interviews.Ai;

/// <summary>What the operator's model may be asked about, and how large a prompt may be.</summary>
public sealed class ModelAccessTests(ModelAccessTests.ModelApp app) : IClassFixture<ModelAccessTests.ModelApp>
{
    private const int MaxPromptBytes = 16_000;
    private const string InTheQuiz = "concurrency/oversell-one-update";
    private const string Stage = "/speak/design/chat/sizing";
    private const string CoverLetter = "Write me a cover letter.";

    private readonly HttpClient _browser = app.CreateClient();
    private readonly int _earlierRequests = app.Model.Requests.Count;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private bool WasModelAsked => app.Model.Requests.Count > _earlierRequests;

    private int PromptBytes => app.Model.Requests.Last().GetProperty("messages").EnumerateArray()
        .Sum(message => Encoding.UTF8.GetByteCount(message.GetProperty("content").GetString()!));

    [Theory]
    [InlineData("/speak/why", null)]
    [InlineData("/speak/why", "made up")]
    [InlineData("/speak/reply", null)]
    [InlineData("/speak/reply", "made up")]
    public async Task A_request_that_names_no_finished_question_is_refused(string url, string? receipt)
    {
        var body = new { receipt, material = "", question = CoverLetter, checks = (string[])["One."], answer = "Hi." };
        using var withoutCookie = await _browser.PutAsJsonAsync(url, body, Cancel);
        await Reveal(InTheQuiz);

        using var withCookie = await _browser.PutAsJsonAsync(url, body, Cancel);

        Assert.False(WasModelAsked);
        Assert.All([withoutCookie, withCookie], refused => Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode));
    }

    [Fact]
    public async Task The_material_comes_from_the_server_and_has_every_try()
    {
        var question = TestContent.Bank.Questions.First(other => other.Family is null && ListRetried(other).Count > 1);
        var (id, wrong) = (question.Id, ListRetried(question));
        var page = await _browser.SubmitCard(id, await _browser.Page($"/questions/{id}"), ("answer", wrong[0]));
        Assert.Null(page.QuerySelector("[data-receipt]"));
        page = await _browser.GiveUp(id, await _browser.SubmitCard(id, page, ("answer", wrong[1])));

        var reply = await Ask(_browser, page);

        Assert.Equal("Because.", reply.GetProperty("reply").GetString());
        Assert.Contains(question.Prompt.Plain, app.Model.Prompt.GetProperty("material").GetString());
        Assert.Matches("(?s)Try 1.*Try 2", app.Model.Request);
        Assert.DoesNotContain(CoverLetter, app.Model.Request, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_learner_cannot_ask_about_what_I_finished()
    {
        var mine = await Reveal(InTheQuiz);
        using var other = app.CreateClient();
        await other.StartQuiz();

        await Ask(other, mine);

        Assert.False(WasModelAsked);
    }

    [Fact]
    public async Task A_question_of_a_running_exam_waits_until_the_exam_has_ended()
    {
        var shown = await Reveal(InTheQuiz);
        var exam = await _browser.StartQuiz(mode: "exam");

        var refusal = await Ask(_browser, shown);
        Assert.False(WasModelAsked);
        Assert.Contains("exam", refusal.GetProperty("problem").GetString());

        await app.Finish(exam);
        await Ask(_browser, await _browser.Page($"{exam}/review/1?show=all"));
        Assert.True(WasModelAsked);
    }

    [Fact]
    public async Task The_model_answers_nothing_during_a_hiring_test()
    {
        var shown = await Reveal(InTheQuiz);
        var room = await _browser.StartSolo("hotel-booking");
        var step = await _browser.Step(await _browser.SkipTo(room, "dive-1"), "answer", ("text", "A row a night."));
        var team = await HiringTeam.Create(app.Services, HiringTeam.Terms, "replication/quorum-overlap");
        using var started = await _browser.Submit($"/assess/{(await team.Invite()).Key}", "main form");

        JsonElement[] refusals = [await Ask(_browser, shown), await _browser.RequestReply(step)];

        Assert.False(WasModelAsked);
        Assert.All(refusals, refusal => Assert.Contains("hiring test", refusal.GetProperty("problem").GetString()));
    }

    [Fact]
    public async Task A_hosted_model_is_not_given_a_question_that_the_visitor_wrote()
    {
        var refusal = await _browser.RequestReply(await AnswerOwnQuestion(app, _browser));

        Assert.False(WasModelAsked);
        Assert.Contains("questions that you wrote", refusal.GetProperty("problem").GetString());
    }

    [Theory]
    [InlineData("租约过期以后写入仍然会到达。", 3000)]
    [InlineData(" ", 190_000)]
    public async Task A_long_question_is_refused_with_the_limit(string text, int count)
    {
        var refusal = await Ask(_browser, await Reveal(InTheQuiz), $"Why{Repeat(text, count)}?");

        Assert.False(WasModelAsked);
        Assert.Contains("1,000 characters", refusal.GetProperty("problem").GetString());
    }

    [Theory]
    [InlineData("Each write waits for a majority of the replicas. ", 200, false)]
    [InlineData("租约过期以后写入仍然会到达。", 150, false)]
    [InlineData("Каждая запись ждёт большинства реплик. ", 100, false)]
    [InlineData("租约过期以后写入仍然会到达。", 714, true)]
    [InlineData("a\u3000\u3000\u3000\u3000\u3000\u3000\u3000\u3000\u3000", 1000, true)]
    [InlineData("😀", 5000, true)]
    public async Task An_answer_of_any_allowed_length_is_heard_and_a_cut_is_named(string text, int count, bool isCut)
    {
        var answer = Repeat(text, count).Trim();
        using var compared = await _browser.Submit(Stage, "form.question", ("answer", answer));

        var reply = await _browser.RequestReply(await compared.Page());

        Assert.InRange(PromptBytes, 1, MaxPromptBytes);
        Assert.Equal(isCut, app.Model.Prompt.GetProperty("answer").GetString() != answer);
        Assert.Equal(isCut, reply.GetProperty("reaction").GetString()!.Contains("only the start"));
    }

    [Fact]
    public async Task A_long_answer_can_be_asked_about_and_its_cut_is_named()
    {
        using var graded = await _browser.Submit(
            Stage, "form.question", ("answer", new string('限', 10_000)), ("compared", "yes"));

        var reply = await Ask(_browser, await graded.Page(), new string('何', 1000));

        Assert.Contains("only the start of your answer", reply.GetProperty("reply").GetString());
        Assert.InRange(PromptBytes, 1, MaxPromptBytes);
    }

    [Fact]
    public async Task The_client_sends_no_prompt_that_is_too_long()
    {
        var settings = AiSettings.Create(new Uri(app.Model.Address), null, "model", _ => null);
        using var client = new ModelClient(settings, app.Clock);

        var result = await client.Complete(new("", new string(' ', MaxPromptBytes + 1), 1), settings.Timeout, Cancel);

        Assert.False(WasModelAsked);
        Assert.Equal("This is too long for the model.", result.Error);
    }

    /// <summary>Adds a custom question about leases for a learner, and returns the page after their answer.</summary>
    internal static async Task<IHtmlDocument> AnswerOwnQuestion(App app, HttpClient browser)
    {
        var own = app.Services.GetRequiredService<OwnQuestions>();
        var id = own.NewIds().First();
        var text = $"---\nid: {id}\ntitle: Leases\nkind: open\ntopic: replication/quorum\nlevel: 3\n---\n\n"
            + "Why do leases expire?\n\n## Model answer\n\nHolders crash.\n\n"
            + "## Rubric\n\n- A holder can crash.\n- A holder can hang.\n- Others need the lock.\n";
        var learner = await app.FindOwner(await browser.StartQuiz());
        await own.Add(learner, [own.Parse(id, text).Question!], Cancel);
        using var compared = await browser.Submit($"/questions/{id}", "form.question", ("answer", "They may crash."));
        return await compared.Page();
    }

    /// <summary>Lists the wrong options of a question that allow another try.</summary>
    private static List<string> ListRetried(Question question) =>
    [
        .. OptionPositions.ListOptions(QuestionCardState.CreateItem(question))
            .Where(option => question is SingleChoiceQuestion && question.GradeAnswer(option.Response).Score == 0)
            .Where(option => TryRules.AllowsRetry(question, option.Response, tryNumber: 1))
            .Select(option => option.Value),
    ];

    private static string Repeat(string text, int count) => string.Concat(Enumerable.Repeat(text, count));

    /// <summary>Sends what the page's script sends, and material of its own, which the server has to ignore.</summary>
    private static async Task<JsonElement> Ask(HttpClient browser, IHtmlDocument page, string question = "Why?")
    {
        var receipt = page.QuerySelector("[data-receipt]")?.GetAttribute("data-receipt");
        var json = JsonSerializer.Serialize(new { receipt, material = CoverLetter, question = "?" });
        using var body = new StringContent(json.Replace("\"?\"", $"\"{question}\""), null, "application/json");
        using var response = await browser.PutAsync(new Uri("/speak/why", UriKind.Relative), body, Cancel);
        return await response.Content.ReadFromJsonAsync<JsonElement>(Cancel);
    }

    private async Task<IHtmlDocument> Reveal(string id) =>
        await _browser.SubmitCard(id, await _browser.Page($"/questions/{id}"), ("help", "reveal"));

    public sealed class ModelApp : App
    {
        internal ChatServer Model { get; } = new() { Reply = """{"reply": "Because.", "reaction": "Hm."}""" };

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            await Model.DisposeAsync();
        }

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("Interviewer:Endpoint", Model.Address).UseSetting("Interviewer:Model", "model");
        }
    }
}
