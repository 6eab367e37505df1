using System.Collections.Immutable;
using Interview.Questions.Runs;

namespace Interview.Questions.Situations;

/// <summary>Runs a decision against its situation's requirements.</summary>
/// <remarks>A link or a formula that can't be run throws a <see cref="FormatException"/>.</remarks>
public static class DecisionJudge
{
    /// <summary>Tries each requirement in each of its cases, and stops at the first run that fails.</summary>
    public static Decision Judge(DecisionRound round, ImmutableArray<int> options)
    {
        if (round.Scenario is null)
        {
            return new Decision(options, round.Controls[0].Options[options[0]].Reply);
        }

        foreach (var (index, requirement) in round.Requirements.Index())
        {
            foreach (var link in requirement.Cases.Select(testCase => round.GetLink(options, testCase)))
            {
                var result = new ScenarioSetup(link).Run()[0];
                if (!result.Satisfies(requirement.Always))
                {
                    return new Decision(options, RichText.Of(result.Format(requirement.Reply)))
                    {
                        Run = new DecisionRun(index, link, result.Format(requirement.Headline)),
                    };
                }
            }
        }

        var first = round.Requirements[0];
        return new Decision(options, Reply: null)
        {
            Run = new DecisionRun(0, round.GetLink(options, first.Cases[0]), first.Need),
        };
    }

    /// <summary>Finds the decision that holds with the fewest changes to a tried one, or returns null.</summary>
    /// <param name="tried">The learner's latest options, or none.</param>
    public static Decision? FindSolution(DecisionRound round, ImmutableArray<int> tried) => round.ListCombinations()
        .OrderBy(options => options.Zip(tried).Count(pair => pair.First != pair.Second))
        .Select(options => Judge(round, options))
        .FirstOrDefault(decision => decision.Holds);
}
