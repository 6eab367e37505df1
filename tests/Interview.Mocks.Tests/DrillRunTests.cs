using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Interview.Architecture.Tests;
using Interview.Mocks.Runs;
using Interview.Playback.Narrators;
using Interview.Playback.Stage;
using Interview.Playback.Widgets;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Tests;

/// <summary>What the room shows for the shipped drills and their fixes.</summary>
[Trait("Category", "Sampled")]
public sealed class DrillRunTests
{
    /// <summary>Defaults that runs also use in their general sense, as in "B writes last".</summary>
    private static readonly string[] GeneralTerms = ["write", "wins", "row", "stays"];

    private static readonly RunWidgetFactory Widgets = new(ShippedContent.Bank, new SituationRunCache());

    private static IEnumerable<ShippedDrill> Drills =>
        from mock in Sweep.Sample(ShippedContent.Bank.Mocks)
        from script in ShippedContent.Bank.Scripts.GetScript(mock).Drills.Index()
        select new ShippedDrill(mock, script.Index, script.Item);

    private static IEnumerable<ShippedDrill> Reworded =>
        Drills.Where(drill => drill.Script.SlotsLine is not null);

    [Fact]
    public void A_drill_with_slots_fills_exactly_its_own() => Assert.All(Reworded, drill =>
        Assert.Equivalent(drill.Slots.Select(slot => slot.Name), drill.Script.Slots.Keys, strict: true));

    [Fact]
    public void No_run_shows_a_default_that_its_mock_replaced() => Assert.All(Reworded, drill =>
    {
        var ownWords = string.Join('\n', drill.Script.Slots.Values.Concat(GeneralTerms));
        var runs = drill.Fixes.Select(fix => fix.Run).Append(drill.Prompt.Run);
        var text = string.Join('\n', runs.Select(drill.CreateFrame).Select(GetText));

        Assert.DoesNotContain(drill.Slots, slot => !Mentions(ownWords, slot) && Mentions(text, slot));
    });

    [Fact]
    public void A_drill_fails_without_naming_a_fix() => Assert.All(Drills, drill =>
    {
        var frame = drill.CreateFrame(drill.Prompt.Run);

        Assert.Equal(DesignOutcome.Breaks, frame.Outcome);
        Assert.DoesNotMatch(
            @"(?i)idempoten|fenc|token \d|breaker|outbox|jitter|hedg|\bpending|serial|atomic|sticky", GetText(frame));
    });

    [Fact]
    public void Only_the_wrong_fixes_are_shown_as_failing() => Assert.All(Drills, drill => Assert.All(
        drill.Fixes, fix => Assert.Equal(fix.Holds, drill.CreateFrame(fix.Run).Outcome != DesignOutcome.Breaks)));

    [Theory]
    [InlineData("lost-update", "the store credit ends at $1, not $2.")]
    [InlineData("saga", "An undo fails, and leaves the order partly reserved.")]
    public void The_payments_mock_speaks_of_dollars_and_orders(string scenario, string sentence)
    {
        var mock = ShippedContent.Bank.Mocks.Single(shipped => shipped.Slug == "payments");
        var (index, script) = ShippedContent.Bank.Scripts.GetScript(mock).Drills.Index()
            .Single(drill => drill.Item.Run.StartsWith(scenario, StringComparison.Ordinal));
        var wrongFix = script.Options.First(fix => fix is { Holds: false, Run: not null });

        var spans = Widgets.Create(wrongFix.Run!, mock, index)!.Frame.Sentence.Select(span => span.Text);

        Assert.EndsWith(sentence, string.Concat(spans), StringComparison.Ordinal);
    }

    private static bool Mentions(string text, Slot slot) =>
        Regex.IsMatch(text, $@"\b(?:{slot.Text}|{slot.Plural})\b", RegexOptions.IgnoreCase, Regex.InfiniteMatchTimeout);

    private static string GetText(WidgetFrame frame) => string.Join(
        '\n',
        frame.Sentence.Concat(frame.Formula).Select(span => span.Text)
            .Append(frame.Hint)
            .Concat(frame.Race is { } race ? ListLabels(XElement.Parse(race.Board)) : ListLabels(frame.Picture)));

    /// <summary>SQL's UPDATE isn't the noun that a mock replaces.</summary>
    private static IEnumerable<string> ListLabels(XElement board) => board.DescendantNodes().OfType<XText>()
        .Select(text => text.Value.Replace("UPDATE", "", StringComparison.Ordinal));

    private static IEnumerable<string> ListLabels(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.String => [json.GetString()!],
        JsonValueKind.Array => json.EnumerateArray().SelectMany(ListLabels),
        JsonValueKind.Object => json.EnumerateObject()
            .Where(property => property.Name is not ("kind" or "look"))
            .SelectMany(property => ListLabels(property.Value)),
        _ => [],
    };

    private sealed record ShippedDrill(MockInterview Mock, int Index, MockDrill Script)
    {
        public MockPrompt Prompt => Mock.Stages[^1].Prompts[Index];

        public IEnumerable<Slot> Slots => SlotChecks.ListSlots(Prompt, Script);

        public IEnumerable<FixOption> Fixes => Script.Options.Where(option => option.Run is not null);

        public WidgetFrame CreateFrame(string? run) => Widgets.Create(run!, Mock, Index)!.Frame;

        public override string ToString() => $"{Mock.Slug}: {Prompt.Question}";
    }
}
