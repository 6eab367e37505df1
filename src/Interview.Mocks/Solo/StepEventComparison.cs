using Interview.Mocks.Sessions;

namespace Interview.Mocks.Solo;

/// <summary>Tells a second click on a button from a different choice that was made in an older tab.</summary>
internal static class StepEventComparison
{
    /// <summary>Whether the events that followed a screen begin with those that a command would have added.</summary>
    public static bool BeginWith(IEnumerable<StepEvent> stored, IEnumerable<StepEvent> added)
    {
        var expected = Normalize(added).ToList();
        return Normalize(stored).Take(expected.Count).SequenceEqual(expected, StringComparer.Ordinal);
    }

    /// <summary>Leaves out the clock, and the events that don't change a screen's version.</summary>
    private static IEnumerable<string> Normalize(IEnumerable<StepEvent> events) => events
        .Where(stepEvent => stepEvent is not (ModelReplied or QuestionAsked))
        .Select(stepEvent => EventJson.Write(stepEvent with { Seconds = 0 }));
}
