using System.IO.Compression;
using System.Net;
using Interview.Data.Sessions;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library.Questions;

public sealed class OwnQuestionPageTests(SmallApp app) : IClassFixture<SmallApp>
{
    private const string Lease = "::Lease::Who may write? {=The holder ~Anyone#Then two could write.}";

    private const string Delete = "#delete";

    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task Nobody_else_finds_a_question_on_any_page_or_in_any_file()
    {
        var question = Assert.Single(await _browser.Imports(Lease));
        var other = app.CreateClient();
        await other.Answer("replication/claim", ("answer", "false")); // a learner whom the app knows

        await other.Page(question, HttpStatusCode.NotFound);
        await other.Page($"{question}/edit", HttpStatusCode.NotFound);
        await other.Page("/questions/export/gift", HttpStatusCode.NotFound);
        Assert.Empty((await other.Page("/questions?kept=mine")).OwnQuestions());
        Assert.Empty((await other.Page("/search?q=lease")).OwnQuestions());
        using var deleted = await _browser.Submit(question, Delete);
        Assert.Equal(HttpStatusCode.OK, deleted.StatusCode);
    }

    [Fact]
    public async Task Practice_asks_it_beside_the_questions_of_the_bank_and_its_answer_counts()
    {
        var question = Assert.Single(await _browser.Imports(Lease));

        using var start = await _browser.Submit("/practice?module=own", "form:has([value=start-practice])");
        var session = await _browser.Page(start.Target()!);
        Assert.Equal("Who may write?", session.QuerySelector(".prompt")!.TextContent.Trim());

        using var answered = await _browser.Submit(question, "main form", ("answer", "0"));
        Assert.NotNull((await answered.Page()).QuerySelector(".verdict"));
        var status = (await _browser.Page("/questions?kept=mine")).QuerySelector(".status-mark .icon");
        Assert.NotNull(status);
    }

    [Fact]
    public async Task An_answer_to_an_own_question_counts_in_the_result()
    {
        await _browser.Imports(Lease);
        using var start = await _browser.Submit("/practice?module=own", "form:has([value=start-practice])");
        var address = start.Target()!;
        await AnswerWrongly(Guid.Parse(address.Split('/')[^1]));
        await app.Finish(address);

        var result = (await _browser.Page($"{address}/result")).QuerySelector("main")!;

        Assert.Equal("0 of 1", result.QuerySelector("h1")!.TextContent);
        Assert.Equal("Your questions", result.QuerySelector(".section-scores b")!.TextContent);
    }

    [Fact]
    public async Task It_can_be_bookmarked_noted_and_found_like_a_question_of_the_bank()
    {
        var question = Assert.Single(await _browser.Imports(Lease));
        var item = $"question{question["/questions".Length..]}";
        var other = app.CreateClient();
        await other.Answer("replication/claim", ("answer", "false")); // a learner whom the app knows

        using var kept = await _browser.Submit(question, "main form[data-toggles]", ("bookmark", "on"));
        using var noted = await _browser.Submit($"/bookmarks/note/{item}", "main form", ("note", "Ask about GC."));

        var list = await _browser.Page("/bookmarks");
        Assert.Equal([question], list.OwnQuestions());
        Assert.Equal("Ask about GC.", list.QuerySelector("blockquote")!.TextContent);
        Assert.Equal([question], (await _browser.Page("/questions?kept=bookmarks")).OwnQuestions());
        Assert.Equal([question], (await _browser.Page("/search?kept=notes")).OwnQuestions());
        await other.Page($"/bookmarks/note/{item}", HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Progress_counts_them_among_the_days_questions()
    {
        var question = Assert.Single(await _browser.Imports(Lease));
        using var answered = await _browser.Submit(question, "main form", ("answer", "0"));

        var page = await _browser.Page("/progress");

        Assert.Matches("^[01] of 1$", page.Read(".score-row .figure"));
        Assert.Contains((await _browser.Page(question)).Read("h1"), page.Read(".tries a"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_deleted_question_can_be_brought_back_with_its_bookmark_and_note()
    {
        var question = Assert.Single(await _browser.Imports(Lease));
        using var kept = await _browser.Submit(question, "main form[data-toggles]", ("bookmark", "on"));

        using var deleted = await _browser.Submit(question, Delete);
        var page = await deleted.Page();
        await _browser.Page(question, HttpStatusCode.NotFound);
        Assert.Empty((await _browser.Page("/bookmarks")).QuerySelectorAll(".data-list"));
        var undo = page.QuerySelectorAll("main input[type=hidden]")
            .Select(field => (field.GetAttribute("name")!, field.GetAttribute("value")!));
        using var undone = await _browser.Post(question, [.. undo]);

        Assert.Equal("Lease", (await _browser.Page(question)).QuerySelector("h1")!.TextContent);
        Assert.Equal([question], (await _browser.Page("/bookmarks")).OwnQuestions());
    }

    [Fact]
    public async Task An_edited_text_stays_text_and_a_broken_one_is_not_saved()
    {
        var question = Assert.Single(await _browser.Imports(Lease));
        const string Body = "<script>alert(1)</script>\n\n- [x] Yes\n- [ ] No";

        using var broken = await _browser.Submit($"{question}/edit", "main form", ("title", "T"), ("body", "Nothing"));
        Assert.StartsWith(
            "Not saved. There are no options.",
            (await broken.Page()).QuerySelector("[role=alert] p")!.TextContent,
            StringComparison.Ordinal);
        using var saved = await _browser.Submit(
            $"{question}/edit", "main form", ("title", "It's: <b>"), ("body", Body));

        Assert.Equal(question, saved.Target());
        var page = await _browser.Page(question);
        Assert.Equal("It's: <b>", page.QuerySelector("h1")!.TextContent);
        Assert.Contains("<script>", page.QuerySelector(".prompt")!.TextContent, StringComparison.Ordinal);
        Assert.Null(page.QuerySelector(".prompt script"));
    }

    [Fact]
    public async Task An_edit_changes_only_the_fields_that_were_touched()
    {
        var question = Assert.Single(await _browser.Imports(Lease));
        var edit = $"{question}/edit";
        var older = await _browser.Page(edit);
        var (shown, body) = (older.QuerySelector("[name=_shown]")!, older.QuerySelector("[name=body]")!.TextContent);
        using var renamed = await _browser.Submit(edit, "main form", ("title", "Renamed"), ("body", body));

        using var reworded = await _browser.Submit(
            edit, "main form", ("_shown", shown.GetAttribute("value")!), ("title", "Lease"), ("body", $"Now: {body}"));

        var page = await _browser.Page(question);
        Assert.Equal(("Renamed", "Now: Who may write?"), (page.Read("h1"), page.Read(".prompt")));
    }

    [Fact]
    public async Task An_export_says_what_its_format_cannot_hold()
    {
        await _browser.Imports($"{Lease}\n\nHow many replicas? {{#3}}");

        var page = await _browser.Page("/questions/export?format=anki");
        Assert.Equal("Anki can hold 1 of your 2 questions.", page.QuerySelector(".lead")!.TextContent.Trim());

        var file = await _browser.GetStreamAsync(
            new Uri("/questions/export/markdown", UriKind.Relative), TestContext.Current.CancellationToken);
        await using var zip = new ZipArchive(file);
        Assert.Equal(2, zip.Entries.Count);
    }

    private async Task AnswerWrongly(Guid session)
    {
        var user = Guid.Parse((string)(await app.Query(
            "SELECT user_id FROM sessions WHERE upper(id) = $id", ("$id", session.ToString().ToUpperInvariant())))!);
        var answer = new Submission(user, session, 0, 1, "1", Confidence: null);
        await app.Services.GetRequiredService<QuizSessions>().Answer(answer, TestContext.Current.CancellationToken);
    }
}
