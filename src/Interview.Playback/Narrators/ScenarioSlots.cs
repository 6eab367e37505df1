using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Runs;

namespace Interview.Playback.Narrators;

/// <summary>Compares the slots that content fills with those that its runs have.</summary>
public static class ScenarioSlots
{
    /// <summary>Lists the slots of some scenario links, and skips the invalid links.</summary>
    public static IEnumerable<Slot> ListAll(IEnumerable<string> links) =>
        links.SelectMany(ListForLink).DistinctBy(slot => slot.Name, StringComparer.Ordinal);

    /// <summary>Reports a slot or a situation that a question asks for and its scenario doesn't have.</summary>
    public static IEnumerable<Fault> FindUnknown(Question question) =>
        FindUnknownSlots(question).Concat(FindMissingStart(question));

    private static IReadOnlyList<Slot> ListForLink(string link)
    {
        var run = ScenarioLink.GetRun(link);
        if (run is null)
        {
            return [];
        }

        return Narrator.Create(story: null, ScenarioLink.Read(link).Settings, run).Slots;
    }

    private static IEnumerable<Fault> FindMissingStart(Question question)
    {
        var run = question.Run;
        if (run?.Situation is not ScenarioSetup situation)
        {
            yield break;
        }

        var link = situation.Link;
        var scenarioRun = ScenarioLink.GetRun(link);
        if (scenarioRun is null)
        {
            yield break;
        }

        if (Narrator.Create(story: null, ScenarioLink.Read(link).Settings, scenarioRun).DrawStart() is null)
        {
            yield return new Fault(
                QuestionIds.GetFilePath(question.Id),
                run.Line,
                "The scenario has no picture of its start.",
                "Remove situation.");
        }
    }

    private static IEnumerable<Fault> FindUnknownSlots(Question question)
    {
        if (question.Run is not { Slots.Count: > 0 } run)
        {
            return [];
        }

        var setups = run.Options.Append(run.Original).SelectMany(option => option.Cases.OfType<ScenarioSetup>());
        var known = ListAll(setups.Select(setup => setup.Link));
        return FindUnknown(QuestionIds.GetFilePath(question.Id), run.Line, run.Slots.Keys, known);
    }

    public static IEnumerable<Fault> FindUnknown(
        string path, int line, IEnumerable<string> filled, IEnumerable<Slot> known)
    {
        var names = known.Select(slot => slot.Name).ToList();
        var advice = names.Count == 0 ? "It needs none." : $"Its slots are: {string.Join(", ", names)}.";
        return filled.Except(names, StringComparer.Ordinal)
            .Select(name => new Fault(path, line, $"The run has no slot \"{name}\".", advice));
    }
}
