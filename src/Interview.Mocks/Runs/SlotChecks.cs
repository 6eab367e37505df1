using Interview.Playback.Narrators;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Runs;

/// <summary>Checks that a drill with <c>slots</c> fills exactly those that its runs have.</summary>
public static class SlotChecks
{
    public static IEnumerable<Fault> FindFaults(QuestionBank bank) =>
        from mock in bank.Mocks
        from pair in mock.Stages[^1].Prompts.Zip(bank.Scripts.GetScript(mock).Drills)
        from fault in FindFaults(MockSource.ScriptPath(mock.Slug), pair.First, pair.Second)
        select fault;

    /// <summary>The slots of a drill's run, and of its fixes' runs.</summary>
    internal static IEnumerable<Slot> ListSlots(MockPrompt prompt, MockDrill drill) =>
        ScenarioSlots.ListAll(drill.Options.Select(option => option.Run).Prepend(prompt.Run).OfType<string>());

    private static IEnumerable<Fault> FindFaults(string path, MockPrompt prompt, MockDrill drill)
    {
        if (drill.SlotsLine is not { } line)
        {
            return [];
        }

        var slots = ListSlots(prompt, drill).ToList();
        var missing = slots.Where(slot => !drill.Slots.ContainsKey(slot.Name)).Select(slot => new Fault(
            path, line, $"The slot \"{slot.Name}\" is missing.", $"Give this system's term for \"{slot}\"."));
        return ScenarioSlots.FindUnknown(path, line, drill.Slots.Keys, slots).Concat(missing);
    }
}
