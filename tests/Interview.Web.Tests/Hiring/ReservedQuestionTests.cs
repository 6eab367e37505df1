using System.Net;
using System.Text.RegularExpressions;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Data.Learning;
using Interview.Data.Sessions;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Visitors;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Kinds.Code;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Hiring.Sets;
using Interview.Web.Hiring.Sets.Files;
using Interview.Web.Library.Search;
using Interview.Web.Tests.Hiring.Assessing;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

public sealed partial class ReservedQuestionTests(AppWithClock app) : IClassFixture<AppWithClock>
{
    private const string ReservedId = "reserved/backend-judgment/abandoned-carts";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private QuestionBank Bank => Get<QuestionBank>();

    private IEnumerable<Question> AllQuestions => Bank.Questions.Concat(Bank.ReservedQuestions);

    private Question Reserved => Bank.ReservedQuestions.Single(question => question.Id == ReservedId);

    [Fact]
    public async Task Templates_ask_only_reserved_questions_and_survive_a_download()
    {
        var owner = await Member.Register(app);
        var id = (await Get<TeamStore>().Create(owner.Id, "Payments", Cancel)).Succeeded();
        var team = await Get<TeamStore>().Find(owner.Id, id, Cancel);

        var templates = Get<AssessmentTemplates>().ListForTeam(team!);

        Assert.Equal(
            ["12 questions, 45 min", "12 questions, 60 min", "12 questions, 75 min"],
            templates.Select(template => template.Size));
        Assert.All(templates.Select(template => template.WithExercise()), template =>
        {
            var set = template.Draft.Definition;
            var check = SetCheck.Create(set, AllQuestions);
            Assert.Equal((13, 0, 23), (check.Questions, check.PublicQuestions, check.PossibleQuestions.Length));
            Assert.Single(template.Questions.OfType<CodeQuestion>());
            var text = new SetMarkdown(Id: null, "Copy", set).Serialize(new SetPartLabels(Bank, []));
            Assert.Equal(
                set.Sections.SelectMany(section => section.Parts),
                SetMarkdownParser.Parse(text).Set!.Set.Sections.SelectMany(section => section.Parts));
        });
    }

    [Fact]
    public void A_draw_never_crosses_between_reserved_and_public_questions()
    {
        var byTopic = Check(new DrawnPart(1, Reserved.Topic, 1, 5));

        Assert.Equal([QuestionVisibility.Public], byTopic.PossibleQuestions.Select(q => q.GetVisibility()).Distinct());
        Assert.Equal(
            "Only 2 questions are left for this draw. Draw fewer.",
            Assert.Single(Check(DrawnPart.FromReserved(3, "backend-written")).Faults).Problem);

        SetCheck Check(SetPart part) => SetCheck.Create(
            new SetDefinition([new SetSection("Core", 1, 10, IsShuffled: false, [part])], []), AllQuestions);
    }

    [Fact]
    public void Neither_guessing_from_the_wording_nor_an_empty_answer_pays()
    {
        var guessers = TestWiseGuessing.Play(Bank).Where(result => result.Kind == "reserved").ToList();

        Assert.NotEmpty(guessers);
        Assert.All(guessers, result => Assert.InRange(result.Right - result.Chance, -0.1, 0.1));
        Assert.All(Bank.ReservedQuestions, question => Assert.NotNull(question.Read("").Problem));
    }

    /// <summary>Visits each question's likely URLs, and follows links to up to 12 pages of each site section.</summary>
    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public async Task A_crawl_finds_public_questions_but_no_reserved_one()
    {
        var control = Bank.Find("replication/quorum-two-down")!;
        var wanted = Bank.ReservedQuestions.Append(control).ToDictionary(question => question, ListExcerpts);
        await HiringTeam.Create(app.Services, HiringTeam.Terms, [.. wanted.Keys.Select(question => question.Id)]);
        string[] lists = ["/", "/practice/offline", "/code", "/coverage", "/sources"];
        var queue = new Queue<string>(lists.Concat(wanted.Keys.SelectMany(ListLikelyUrls)));
        var followed = new HashSet<string>(StringComparer.Ordinal);
        var found = new HashSet<string>(StringComparer.Ordinal);
        using var browser = app.CreateClient();
        Get<BankSearch>().Build();
        var results = await browser.Page(ListLikelyUrls(control)[0]);
        Assert.NotNull(results.QuerySelector($"a[href='/questions/{control.Id}']"));

        while (queue.TryDequeue(out var url))
        {
            using var response = await browser.GetAsync(new Uri(url, UriKind.Relative), Cancel);
            Assert.NotEqual(HttpStatusCode.TooManyRequests, response.StatusCode);
            var html = await response.Content.ReadAsStringAsync(Cancel);
            var text = Normalize(html);
            found.UnionWith(wanted.Where(entry => entry.Value.Any(text.Contains)).Select(entry => entry.Key.Id));
            foreach (var link in LinkRegex().Matches(html).Select(match => match.Groups["url"].Value))
            {
                var section = $"/{link.Split('/')[1]}";
                if (followed.Count(seen => seen.StartsWith(section, StringComparison.Ordinal)) < 12
                    && followed.Add(link))
                {
                    queue.Enqueue(link);
                }
            }
        }

        Assert.Equal([control.Id], found);
    }

    [Fact]
    public async Task A_candidate_who_may_see_answers_gets_none_of_a_reserved_question()
    {
        const string PublicId = "replication/quorum-two-down";
        var terms = HiringTeam.Terms with { Shows = CandidateView.Answers, ClosesAt = app.Now.AddHours(1) };
        var team = await HiringTeam.Create(app.Services, terms, ReservedId, PublicId);
        var link = $"/assess/{(await team.Invite()).Key}";
        using var browser = app.CreateClient();
        using var started = await browser.Submit(link, "main form");

        app.Pass(TimeSpan.FromHours(2));

        foreach (var url in new[] { link, $"{link}/file.html", "/account/data.json" })
        {
            var text = await browser.GetStringAsync(new Uri(url, UriKind.Relative), Cancel);
            Assert.Contains("Neither reads nor writes", text, StringComparison.Ordinal);
            Assert.DoesNotMatch("Guest carts|Sweep the store", text);
        }
    }

    [Fact]
    public async Task A_trial_run_brings_no_reserved_question_into_practice()
    {
        var user = await Get<VisitorAccounts>().Create(Cancel);
        var sessions = Get<QuizSessions>();
        var quiz = new Interview.Questions.Quiz(
            TrialRuns.GetQuizSlug(Guid.NewGuid(), Guid.NewGuid()),
            "Trial",
            new RichText("", ""),
            TimeSpan.FromDays(1),
            [new QuizSection("1", "Core", [Reserved])]);
        var session = await sessions.Start(user, quiz, QuizMode.Exam, asksConfidence: false, Cancel);

        var result = await sessions.Answer(new Submission(user, session, 0, 1, "1", Confidence: null), Cancel);
        await sessions.Finish(user, session, Cancel);

        result.Succeeded();
        Assert.Empty(await Get<AnswerLog>().ListForUser(user, Cancel));
    }

    private static string[] ListLikelyUrls(Question question) =>
    [
        $"/search?q={Uri.EscapeDataString(string.Join(' ', question.Prompt.Plain.Split(' ').Take(8)))}",
        question is CodeQuestion exercise ? $"/code/{exercise.Name}" : $"/questions/{question.Id}",
    ];

    /// <summary>The prompt's excerpt is its end, because a search page repeats the query.</summary>
    private static string[] ListExcerpts(Question question) =>
    [
        Normalize(question.Title),
        .. new[] { question.Prompt.Html, question.Explanation.Html }.Select(Normalize)
            .Where(text => text.Length >= 60).Select(text => text[^60..]),
    ];

    private static string Normalize(string html) =>
        string.Concat(WebUtility.HtmlDecode(TagRegex().Replace(html, "")).Where(char.IsLetter));

    [GeneratedRegex("<[^>]*>", RegexOptions.NonBacktracking)]
    private static partial Regex TagRegex();

    [GeneratedRegex("<a [^>]*href=\"(?<url>/[a-z][^\"?#]*)", RegexOptions.NonBacktracking)]
    private static partial Regex LinkRegex();

    private T Get<T>()
        where T : notnull => app.Services.GetRequiredService<T>();
}
