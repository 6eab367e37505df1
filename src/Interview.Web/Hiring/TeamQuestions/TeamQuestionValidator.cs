using System.Collections.Immutable;
using Interview.Data.Questions;
using Interview.Exchange.Items;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Drills;
using Interview.Simulation.Scenarios;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Parses a question's text as the bank would and verifies its claims.</summary>
internal sealed class TeamQuestionValidator(OwnQuestions own, QuestionBank bank)
{
    // A run requires a seed, although its facts don't depend on it.
    private const ulong Seed = 0;

    /// <summary>Validates the text as authors see it. Can take seconds if it has a drill or variants.</summary>
    /// <param name="id">The question's id.</param>
    /// <param name="text">The text, without the id.</param>
    public TeamQuestionValidationResult Validate(string id, string text)
    {
        var source = TeamQuestionText.WithId(id, text);
        try
        {
            var written = bank.Restore(id, source);
            var parsed = own.Parse(id, source);
            if (parsed.Question is not { } question)
            {
                return new TeamQuestionValidationResult(null, $"{parsed.Problem} {parsed.Advice}".TrimEnd(), []);
            }

            var problem = FindProblem(question);
            var checkClaims = VerifyCheck(written.Check);
            return new TeamQuestionValidationResult(question, problem, VerifyClaims(question, checkClaims));
        }
        catch (UnreadableQuestionException e)
        {
            return new TeamQuestionValidationResult(null, FormatError(e.Fault), []) { Error = e.Fault };
        }
    }

    /// <summary>Formats an error, adjusting its line number for the ID line that authors don't see.</summary>
    public static string FormatError(Fault fault) =>
        $"Line {Math.Max(1, fault.Line - 1)}: {fault.Problem} {fault.Advice}";

    private string? FindProblem(Question question)
    {
        if (bank.QuestionsWithRetired.Any(known => known.Prompt.Plain == question.Prompt.Plain))
        {
            return "Candidates can look up this text on this site. Change the story or the numbers.";
        }

        if (question is ChoiceQuestion { KeepsOrder: false } choice
            && OptionReferences.Any(choice.Options.Select(option => option.Text.Plain), [question.Prompt.Plain]))
        {
            return "The options are shuffled, but the text refers to their positions. Add keep-order: true.";
        }

        return null;
    }

    private static ImmutableArray<TeamQuestionClaim> VerifyClaims(
        Question question, ImmutableArray<TeamQuestionClaim> claims)
    {
        if (question is not DrillQuestion && question.Family is null)
        {
            return claims;
        }

        // The question has to be prepared, because the preview shows its answer.
        question.Prepare();
        var faults = AnswerProof.Lint(question);
        if (!faults.IsEmpty)
        {
            return [.. faults.Select(fault => new TeamQuestionClaim(FormatError(fault), Holds: false))];
        }

        if (question.Family is { } family)
        {
            return claims.Add(
                new TeamQuestionClaim($"Candidates get one of {family.Variants.Count()} variants.", Holds: true));
        }

        return claims.Add(new TeamQuestionClaim("Confirmed: the simulator can grade this drill.", Holds: true));
    }

    private static ImmutableArray<TeamQuestionClaim> VerifyCheck(Check? check)
    {
        if (check is null)
        {
            return [];
        }

        var scenario = ScenarioCatalog.Find(check.Scenario);
        if (scenario is null)
        {
            return [new TeamQuestionClaim(
                $"There is no scenario “{check.Scenario}” to check this with.", Holds: false)];
        }

        var (settings, notices) = Settings.Read(scenario, check.With);
        if (!notices.IsEmpty)
        {
            return [.. notices.Select(notice => new TeamQuestionClaim(notice, Holds: false))];
        }

        var run = scenario.Run(settings, Seed);
        return [.. check.Expect.Select(claim => EvaluateClaim(run, claim.Key, claim.Value))];
    }

    private static TeamQuestionClaim EvaluateClaim(ScenarioRun run, string name, string expected)
    {
        if (run.Find(name)?.Value is not { } value)
        {
            return new TeamQuestionClaim($"The simulation doesn't compute “{name}”.", Holds: false);
        }

        return value.IsMatchedBy(expected)
            ? new TeamQuestionClaim($"Confirmed: “{name}” is {value.Text}.", Holds: true)
            : new TeamQuestionClaim($"You expect “{name}” to be {expected}, but it's {value.Text}.", Holds: false);
    }
}
