using Interview.Web.Tests.Hiring.Reports;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring.Updating;

/// <summary>Ann picks the correct option, and Bob the one with a typo. Then a curator edits the question.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class RewordedOptionTests(TeamApp app)
{
    private const string Payment = """
        ---
        id: a/b
        title: A retried payment
        kind: single-choice
        topic: replication/quorum
        level: 2
        ---

        Which change makes a retried payment safe?

        - [x] Send an idempotency key
        - [ ] Raise the timeuot
        - [ ] Add a replica

        """;

    private const string Verdict = ".set-dialog .callout b";
    private const string Asked = ".set-dialog .select-field > span";

    [Fact]
    public async Task A_typo_that_is_fixed_in_place_needs_no_question()
    {
        var (team, url, _, _) = await Invite();
        await using var page = await SetPageContext.Open(app, team.Owner, url);

        await page.Type("option-1", "Raise the timeout");
        await page.Press("Update…");

        await page.AssertTexts(Verdict, "This test keeps one ranking.");
        await page.AssertTexts(Asked);
    }

    [Fact]
    public async Task Adding_the_correct_option_again_swaps_no_score()
    {
        var (team, url, ann, bob) = await Invite();
        await using var page = await SetPageContext.Open(app, team.Owner, url);
        await page.Type("option-1", "Raise the timeout");
        await page.Click("[aria-label='Remove option 1']");
        await page.Press("Add an option");
        await page.Type("option-2", "Send the same idempotency key with each try");
        await page.Click(".option-line:nth-of-type(3) input[type=radio]");

        await page.Press("Update…");
        await page.Press("Update");
        await page.AssertTexts(".set-pending p");

        Assert.Equal(("Correct", "Send an idempotency key"), await ReadAnswer(team, ann));
        Assert.Equal(("Missed", "Raise the timeuot"), await ReadAnswer(team, bob));
    }

    [Fact]
    public async Task A_new_key_with_new_wording_defaults_to_a_separate_ranking()
    {
        var (team, url, _, _) = await Invite();
        await using var page = await SetPageContext.Open(app, team.Owner, url);

        await page.Type("prompt", "Which change makes a slow payment finish?");
        await page.Click(".option-line:nth-of-type(2) input[type=radio]");
        await page.Press("Update…");

        await page.AssertTexts(Verdict, "Scores won't be comparable.");
    }

    [Fact]
    public async Task A_new_key_is_listed_before_the_reworded_option_is_confirmed()
    {
        var (team, url, _, _) = await Invite();
        await using var page = await SetPageContext.Open(app, team.Owner, url);

        await page.Type("option-1", "Raise the timeout");
        await page.Click(".option-line:nth-of-type(2) input[type=radio]");
        await page.Press("Update…");

        await page.AssertTexts(Asked, "Count “Raise the timeuot” as");
        await page.AssertTexts(".set-edits p:last-of-type del", "Send an idempotency key");
    }

    [Theory, InlineData(false, "Correct", "Missed"), InlineData(true, "Missed", "Correct")]
    public async Task A_key_for_a_prompt_that_an_earlier_update_changed_counts_only_if_confirmed(
        bool confirms, string annsResult, string bobsResult)
    {
        var (team, url, ann, bob) = await Invite();
        await using var page = await SetPageContext.Open(app, team.Owner, url);
        await page.Type("prompt", "Which change makes a slow payment finish?");
        await page.Press("Update…");
        await page.Press("Update");
        await page.AssertTexts(".set-pending p");
        await page.Click(".option-line:nth-of-type(2) input[type=radio]");

        await page.Press("Update…");
        await page.AssertTexts(
            ".earlier-text .prose",
            "Which change makes a retried payment safe?",
            "Which change makes a slow payment finish?");
        await page.AssertTexts(
            ".earlier-text-changes li",
            "Ann answered “Send an idempotency key”: 1 → 0",
            "Bob answered “Raise the timeuot”: 0 → 1");
        await page.Change("[name=rescore]", confirms);
        await page.Press(confirms ? "Update and re-score" : "Update and rank separately");
        await page.AssertTexts(".set-pending p");

        Assert.Equal((annsResult, "Send an idempotency key"), await ReadAnswer(team, ann));
        Assert.Equal((bobsResult, "Raise the timeuot"), await ReadAnswer(team, bob));
    }

    [Fact]
    public async Task Choosing_another_pair_takes_the_confirmation_back()
    {
        var (team, url, _, _) = await Invite();
        await using var page = await SetPageContext.Open(app, team.Owner, url);
        await page.Type("option-1", "Raise the timeout");
        await page.Click(".option-line:nth-of-type(2) input[type=radio]");
        await page.Press("Update…");
        await page.Change("[name=rescore]", true);
        await page.AssertTexts(Verdict, "This test keeps one ranking.");

        await page.Change("select[name=same]", "none");

        await page.AssertTexts(".earlier-text-effect", "No one who has finished would gain or lose by the new key.");
        await page.AssertTexts(Verdict, "Scores won't be comparable.");
    }

    [Fact]
    public async Task Details_leads_to_the_update_if_that_can_rescore_the_test()
    {
        var (team, url, _, _) = await Invite();
        await using var page = await SetPageContext.Open(app, team.Owner, url);
        await page.Click(".option-line:nth-of-type(2) input[type=radio]");
        await page.AssertTexts(".set-pending p", "The open test doesn't have this edit yet");

        await page.Press("Details");
        await page.Press("Re-score with the new text");

        await page.AssertTexts(".set-dialog h2", "Update the test, and re-score its candidates?");
    }

    private static async Task<(string Result, string Answer)> ReadAnswer(HiringTeam team, string report)
    {
        var page = await team.Browser.Page(report);
        return (
            page.QuerySelector(".review-state")!.TextContent.Trim(),
            page.QuerySelector(".answers dd")!.TextContent.Trim());
    }

    private async Task<(HiringTeam Team, string Url, string Ann, string Bob)> Invite()
    {
        var team = await HiringTeam.Create(app);
        var test = await team.Assesses(await team.Writes(Payment));
        var ann = await team.AddAttempt(test, "Ann", "0");
        var bob = await team.AddAttempt(test, "Bob", "1");
        return (team, await SetPageContext.FindUrl(team.Browser, test), ann, bob);
    }
}
