using System.Collections.Immutable;
using Interview.Playback.Narrators;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Questions.Steps;

namespace Interview.Playback.Answers;

/// <summary>The run of a topic's challenge with some options. The scenario's own verdict decides it.</summary>
public sealed class BreakRun(QuestionBank bank, BreakChallenge challenge, ImmutableArray<int> options)
{
    public ImmutableArray<int> Options => options;

    public WidgetModel Picture => field ??= new DecisionWidgetFactory(bank, challenge.Prompt).CreateUnjudged(options);

    public bool IsBroken => Picture.Frame.Outcome switch
    {
        DesignOutcome.Breaks => true,
        DesignOutcome.Unavailable => challenge.CountsOutage,
        _ => false,
    };

    /// <summary>Finds the fewest changes that break the system, or returns null if none does.</summary>
    public static BreakRun? FindSolution(QuestionBank bank, BreakChallenge challenge) =>
        challenge.Prompt.ListCombinations()
            .OrderBy(options => options.Zip(challenge.Start).Count(pair => pair.First != pair.Second))
            .Select(options => new BreakRun(bank, challenge, options))
            .FirstOrDefault(run => run.IsBroken);

    /// <summary>Reports the challenges that start broken, or that can't be broken.</summary>
    public static IEnumerable<Fault> FindFaults(QuestionBank bank)
    {
        foreach (var topic in bank.Topics)
        {
            if (bank.FindSteps(topic.Slug)?.Break is not { } challenge)
            {
                continue;
            }

            var file = $"steps/{topic.Slug}.yaml";
            if (new BreakRun(bank, challenge, challenge.Start).IsBroken)
            {
                yield return new Fault(file, challenge.Line, "The system starts broken.", "Change the scenario.");
            }
            else if (FindSolution(bank, challenge) is null)
            {
                yield return new Fault(file, challenge.Line, "No option breaks the system.", "Add one that does.");
            }
        }
    }
}
