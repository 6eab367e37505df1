using Interview.Architecture.Tests;
using Interview.Mocks.Solo;
using Interview.Mocks.Tests.Solo;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;

namespace Interview.Web.Tests.Interviews.Solo;

[Collection(nameof(SharedApp))]
[Trait("Category", "Sampled")]
public sealed class EveryScreenTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    public static TheoryData<string, string, bool> Sessions =>
    [
        .. Sweep.Sample(ShippedContent.Bank.Mocks).Select(mock => (mock.Slug, "alone", false)),
        ("url-shortener", "alone", true),
        ("chat", "assistant", false),
        ("add-a-node", "assistant", true),
        ("url-shortener", "drills", true),
    ];

    [Theory, MemberData(nameof(Sessions))]
    public async Task Every_screen_has_its_button_and_no_answer_that_is_still_open(
        string mock, string mode, bool isRight)
    {
        var candidate = new SoloCandidate(isRight);
        var room = await _browser.StartSolo(mock, mode);
        var solo = await app.LoadSolo(room);
        var total = solo.Score.Total;
        using var drawn = await _browser.Post($"{room}/papers/Board", ("text", candidate.Draw(solo.MockState.Mock)));
        var page = await _browser.Page(room);

        while (solo.Current is { } state)
        {
            var command = candidate.Decide(state);
            var act = $"{command.Action}".ToLowerInvariant();
            var shown = page.Read("body") + page.Body!.OuterHtml;
            Assert.NotEmpty(page.Read("h1"));
            Assert.Single(page.QuerySelectorAll(".question-actions .primary"));
            Assert.NotNull(page.QuerySelector($".question-actions [value={act}]"));
            Assert.DoesNotContain(solo.Steps.SelectMany(ListSecrets).OfType<string>(), shown.Contains);
            Assert.False(state.Events.IsEmpty && page.QuerySelector("[data-options] :checked, .verdict") is not null);

            var options = command.Options.Select(option => ("option", $"{option}"));
            page = await _browser.Step(page, act, [.. command.Texts.Select(text => ("text", text)), .. options]);
            solo = await app.LoadSolo(room);
            Assert.NotEqual(state.Version, solo.Current?.Version);
        }

        Assert.Equal(mode == "alone", page.Read("h1").StartsWith("Here's one strong", StringComparison.Ordinal));
        Assert.Equal(
            $"{(isRight ? total : 0)} of {total}", (await _browser.Page($"{room}/report")).Read(".checked .score"));
        foreach (var step in solo.Steps.Where(state => state.IsTried))
        {
            Assert.Empty((await _browser.Page($"{room}?step={step.Step.Id}")).QuerySelectorAll("main [name=act]"));
        }
    }

    private static IEnumerable<string?> ListSecrets(StepState state) => state.Step.Kind switch
    {
        StepKind.Clarify when state.Events.IsEmpty => new ClarifyStep(state.Solo).KeyFacts.Select(fact => fact.Says),
        StepKind.Estimate when state.Events.IsEmpty => state.MockState.Script.Numbers.Select(number => number.Working),
        _ when state is { Step.IsSpoken: true, Events.IsEmpty: true } && new SpokenStep(state).Question is var asked =>
            [.. asked.Checks, asked.Easier?.Ask, asked.Harder?.Ask, asked.Harder?.Answer],
        StepKind.Prediction when new DrillStep(state) is { IsOver: false } drill =>
            [drill.Script.ModelCause, drill.Prompt.Answer?.Plain],
        StepKind.Fix when new DrillStep(state) is { IsOver: false } drill =>
            drill.Script.Options.Where(fix => fix.Holds).Select(fix => fix.Why).Append(drill.Script.ModelPrice),
        _ => [],
    };
}
