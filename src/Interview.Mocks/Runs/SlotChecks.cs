using Interview.Playback.Narrators;
using Interview.Playback.Stage;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Runs;

/// <summary>Checks that a curveball with <c>slots</c> fills exactly those that its runs have.</summary>
internal static class SlotChecks
{
    public static IEnumerable<Fault> FindFaults(QuestionBank bank) =>
        from mock in bank.Mocks
        from pair in mock.Stages[^1].Prompts.Zip(bank.Scripts.GetScript(mock).Curveballs)
        from fault in FindFaults(MockSource.ScriptPath(mock.Slug), pair.First, pair.Second)
        select fault;

    /// <summary>The slots of a curveball's run, and of its fixes' runs.</summary>
    public static IEnumerable<Slot> ListSlots(MockPrompt prompt, Curveball curveball) =>
        curveball.Options.Select(option => option.Run)
            .Prepend(prompt.Run)
            .OfType<string>()
            .SelectMany(ListSlots)
            .DistinctBy(slot => slot.Name, StringComparer.Ordinal);

    private static IEnumerable<Slot> ListSlots(string address) =>
        RunUrlParser.Parse(address) is (var scenario, var settings)
            ? Narrator.Create(story: null, settings, scenario.Run(settings, SituationRunCache.Seed)).Slots
            : [];

    private static IEnumerable<Fault> FindFaults(string path, MockPrompt prompt, Curveball curveball)
    {
        if (curveball.SlotsLine is not { } line)
        {
            yield break;
        }

        var slots = ListSlots(prompt, curveball).ToList();
        var names = slots.ConvertAll(slot => slot.Name);
        var advice = names.Count == 0 ? "It needs none." : $"Its slots are: {string.Join(", ", names)}.";
        foreach (var name in curveball.Slots.Keys.Except(names, StringComparer.Ordinal))
        {
            yield return new Fault(path, line, $"The run has no slot \"{name}\".", advice);
        }

        foreach (var slot in slots.Where(slot => !curveball.Slots.ContainsKey(slot.Name)))
        {
            yield return new Fault(
                path, line, $"The slot \"{slot.Name}\" is missing.", $"Give this system's term for \"{slot}\".");
        }
    }
}
