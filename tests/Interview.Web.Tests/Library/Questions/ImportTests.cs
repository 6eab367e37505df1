using System.Net;
using System.Text;
using AngleSharp.Html.Dom;
using Interview.Data.Questions;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Library.Questions.Imports;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Library.Questions;

[Collection(nameof(SharedSmallApps))]
public sealed class ImportTests(SmallApp app)
{
    private const string Gift =
        """
        ::Leader::What elects a leader? {=Raft ~FTP}

        ::Unasked::What expires? {=Lease ~Lease}

        The sky is green.{F}
        """;

    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData("", "\n")]
    [InlineData("\uFEFF\n  \n", "\r\n")]
    public async Task A_question_as_a_teams_editor_shows_it_is_imported(string before, string lineEnd)
    {
        var file = Encoding.UTF8.GetBytes((before + TeamQuestionText.Example).ReplaceLineEndings(lineEnd));

        using var sent = await _browser.Upload("question.md", file);

        var preview = await _browser.Page(sent.Target()!);
        Assert.Equal("A refund arrives twice", preview.QuerySelector(".import-title strong")!.TextContent);
    }

    [Fact]
    public async Task An_own_question_is_previewed_for_its_owner_alone_while_it_is_edited()
    {
        var edit = $"{(await _browser.Imports(Gift))[0]}/edit";
        var form = (await _browser.Page(edit)).QuerySelector("main form")!;
        var address = form.QuerySelector("textarea")!.GetAttribute("data-previews")!;

        using var shown = await Preview(_browser, "Who <b>leads</b>?\n\n- [x] One\n- [ ] All");
        using var broken = await Preview(_browser, "Who leads?");
        using var foreign = await Preview(app.CreateClient(), "Who leads?");

        var page = await shown.Page();
        Assert.Contains("Who <b>leads</b>?", page.Body!.TextContent, StringComparison.Ordinal);
        Assert.NotNull((await broken.Page()).QuerySelector(".callout"));
        Assert.Equal(HttpStatusCode.NotFound, foreign.StatusCode);

        async Task<HttpResponseMessage> Preview(HttpClient browser, string body)
        {
            return await browser.Post(address, ("title", "New"), ("body", body));
        }
    }

    [Fact]
    public async Task The_preview_shows_what_each_question_became_and_what_was_left_out_and_keeps_nothing()
    {
        var before = await app.Count("own_questions");

        var page = await _browser.Page(await _browser.Previews(Gift));

        Assert.Equal("2 questions found", page.QuerySelector("h1")!.TextContent);
        Assert.Equal(
            ["Leader", "What elects a leader?", "The sky is green."],
            page.QuerySelectorAll(".import-title strong, .import-prompt").Select(title => title.TextContent));
        Assert.Equal("Raft", page.QuerySelector(".import-card [data-right]")!.TextContent.Trim());
        Assert.Contains(
            "Line 3: Two options are identical.",
            page.QuerySelector(".unused")!.TextContent,
            StringComparison.Ordinal);
        Assert.Equal(before, await app.Count("own_questions"));
    }

    [Fact]
    public async Task The_preview_shows_the_answer_of_a_card_once()
    {
        using var answer = await _browser.Upload("cards.csv", "Lease,It ends\nLock,It stays\n"u8.ToArray());

        var card = (await _browser.Page(answer.Target()!)).QuerySelector(".import-card")!;

        Assert.Equal(1, card.TextContent.AsSpan().Count("It ends"));
    }

    [Theory]
    [InlineData("cards.csv", "Lease,It ends\nLock,It stays\n", "2 questions found")]
    [InlineData("cards.txt", "A \"lease\"\tIt ends, at last\nLock\tIt stays, for now\n", "2 questions found")]
    [InlineData("table.txt", "kind\ttext\tright\nnumeric\tOf 5?\t\n\t3\tx\n", "1 question found")]
    [InlineData(
        "canvas.xml",
        """
        <questestinterop><item><presentation><material><mattext>Who leads?</mattext></material><response_str ident="r"/>
        </presentation><resprocessing><respcondition><conditionvar><varequal respident="r">leader</varequal>
        </conditionvar><setvar>100</setvar></respcondition></resprocessing></item></questestinterop>
        """,
        "1 question found")]
    public async Task A_file_is_read_as_what_it_holds_whatever_its_ending(string name, string text, string found)
    {
        using var answer = await _browser.Upload(name, Encoding.UTF8.GetBytes(text));

        Assert.Equal(found, (await _browser.Page(answer.Target()!)).QuerySelector("h1")!.TextContent);
    }

    [Fact]
    public async Task A_prompt_with_its_answer_is_shown_whole_and_held_back()
    {
        const string List = "- Why log?\n- Why lock? (Expected: races)";

        using var saved = await _browser.Submit(await _browser.Previews(List), "main form");

        var page = await _browser.Page(saved.Target()!);
        Assert.Equal(
            "Why lock? (Expected: races)", page.QuerySelector("[data-held] .import-prompt")!.TextContent.Trim());
        Assert.Single((await _browser.Page("/questions?kept=mine")).OwnQuestions());
    }

    [Fact]
    public async Task What_is_confirmed_is_kept_once()
    {
        var preview = await _browser.Previews(Gift);
        using var saved = await _browser.Submit(preview, "main form");

        Assert.Equal("/questions?kept=mine", saved.Target());
        var list = await _browser.Page("/questions?kept=mine");
        Assert.Equal("2 questions you added", list.QuerySelector("h1")!.TextContent);
        Assert.Equal(2, list.OwnQuestions().Length);
        await _browser.Page(preview, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_preview_belongs_to_the_visitor_who_sent_the_file()
    {
        var (preview, other) = (await _browser.Previews(Gift), app.CreateClient());
        await other.Page(preview, HttpStatusCode.NotFound);
        var fields = (await other.Page(await other.Previews(Gift))).QuerySelectorAll("main form [type=hidden]");

        await other.Page(preview, HttpStatusCode.NotFound);
        using var taken = await other.Post(
            preview, [.. fields.Select(field => (field.GetAttribute("name")!, field.GetAttribute("value")!))]);

        Assert.Empty((await other.Page("/questions?kept=mine")).OwnQuestions());
        await _browser.Page(preview);
    }

    [Fact]
    public async Task Pictures_come_along_and_only_their_owner_sees_them()
    {
        byte[] ring = [.. Convert.FromHexString("89504E470D0A1A0A"), 1, 2, 3];
        using var answer = await _browser.Upload("quiz.xml", Encoding.UTF8.GetBytes($"""
            <quiz><question type="truefalse"><name><text>Ring</text></name><questiontext format="html"><text><![CDATA[
            <img alt="A ring" src="data:image/png;base64,{Convert.ToBase64String(ring)}">
            <img alt="A drawing" src="data:image/svg+xml,%3Csvg/%3E"> Is it a ring?]]></text></questiontext>
            <answer fraction="100"><text>true</text></answer></question></quiz>
            """));
        var preview = await _browser.Page(answer.Target()!);

        Assert.Contains(
            "was skipped. Save it as PNG, JPEG, GIF, or WebP.",
            preview.QuerySelector(".fold")!.TextContent,
            StringComparison.Ordinal);
        Assert.Equal(ring, await Picture(_browser, preview));
        Assert.Null(await Picture(app.CreateClient(), preview));
        using var saved = await _browser.Submit(answer.Target()!, "main form");
        var question = Assert.Single((await _browser.Page(saved.Target()!)).OwnQuestions());
        var page = await _browser.Page(question);
        Assert.Equal(ring, await Picture(_browser, page));
        Assert.Equal("A ring", page.QuerySelector(".prompt img")!.GetAttribute("alt"));
        Assert.Null(await Picture(app.CreateClient(), page));
    }

    [Fact]
    public async Task Numbers_that_vary_stay_as_they_were_drawn()
    {
        using var answer = await _browser.Upload("majority.md", """
            ---
            id: replication/majority
            title: Majority
            kind: numeric
            topic: replication/quorum
            level: 2
            sources: []
            vary:
              n: [5, 6, 7]
            answer: "{= floor(n / 2) + 1}"
            ---

            Of {n} voters, how many are a majority?

            ## Why

            It's more than half of {n}.
            """u8.ToArray());

        var page = await _browser.Page(answer.Target()!);

        Assert.Matches(
            "Of (5 voters.*Answer: 3|[67] voters.*Answer: 4)",
            page.QuerySelector(".import-preview")!.TextContent.ReplaceLineEndings(" "));
        Assert.Contains(
            "The numbers of “Majority” varied. Now they stay the same.",
            page.QuerySelector(".fold")!.TextContent,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("quiz.pdf", "text", "We can't read this kind of file.")]
    [InlineData("quiz.gift", "", "Choose a file that isn't empty.")]
    [InlineData("quiz.xml", "\n<quiz", "Line 2:")]
    [InlineData("deck.apkg", "no archive", "This isn't an Anki package")]
    public async Task A_file_without_questions_is_refused_with_the_reason(string name, string text, string said)
    {
        using var answer = await _browser.Upload(name, Encoding.UTF8.GetBytes(text));

        Assert.StartsWith(said, await Problem(answer), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Limits_are_said()
    {
        using var large =
            await _browser.Upload("quiz.gift", new byte[(OwnQuestionImporter.MaxFileMegabytes << 20) + 1]);
        Assert.Equal("This file is over 10 MB. Split it into smaller files.", await Problem(large));

        var questions =
            Enumerable.Range(0, OwnQuestions.MaxQuestions + 1).Select(number => $"Is {number} even? {{T}}\n\n");
        using var many = await _browser.Upload("quiz.gift", Encoding.UTF8.GetBytes(string.Concat(questions)));
        Assert.Equal("This file has more than 2,000 questions. Split it into smaller files.", await Problem(many));
    }

    private static async Task<byte[]?> Picture(HttpClient browser, IHtmlDocument page)
    {
        var address = page.QuerySelector("main .prose img, main .prompt img")!.GetAttribute("src")!;
        using var answer = await browser.GetAsync(
            new Uri(address, UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.True(answer.Headers.CacheControl!.NoStore);
        return answer.IsSuccessStatusCode
            ? await answer.Content.ReadAsByteArrayAsync(TestContext.Current.CancellationToken)
            : null;
    }

    private static async Task<string> Problem(HttpResponseMessage answer) =>
        (await answer.Page()).QuerySelector("[role=alert] p")!.TextContent;
}
