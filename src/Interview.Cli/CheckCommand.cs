using System.CommandLine;
using Interview.Questions;
using Interview.Questions.Checking;

namespace Interview.Cli;

/// <summary><c>check</c>: verifies the claims in the questions' answers and reports the results.</summary>
internal static class CheckCommand
{
    public static Command Create(Defaults defaults)
    {
        var options = new BankOptions(defaults);
        var guess = new Option<bool>("--guess")
        {
            Description = "Measure how well someone can guess from the options' wording alone.",
        };
        const string Purpose = "Compares each answer key with its question's run.";
        var command = options.CreateCommand("check", Purpose, (bank, arguments) =>
        {
            if (!arguments.GetValue(guess))
            {
                return Prove(bank, arguments.InvocationConfiguration, options.WantsJson(arguments));
            }

            // The JSON output keeps its released shape, so the cues go to standard error there.
            var console = arguments.InvocationConfiguration;
            var asJson = options.WantsJson(arguments);
            GuesserTable.Write(console.Output, TestWiseGuessing.Play(bank), asJson);
            GuesserTable.WriteCues(asJson ? console.Error : console.Output, TestWiseGuessing.MeasureCues(bank));
            return 0;
        });
        command.Add(guess);
        return command;
    }

    private static int Prove(QuestionBank bank, InvocationConfiguration console, bool asJson)
    {
        var claims = AnswerProof.Prove(bank);
        var questions = bank.Questions.Concat(bank.ReservedQuestions);
        foreach (var question in questions.Where(HasUncheckedKey))
        {
            (asJson ? console.Error : console.Output).WriteLine($"{question.Id}: the key isn't checked by a run.");
        }

        if (asJson)
        {
            BankOptions.WriteJson(console.Output, claims.Select(claim => new
            {
                claim.Question,
                claim.Scenario,
                claim.Fact,
                claim.Expected,
                claim.Actual,
                claim.Holds,
            }));
        }
        else
        {
            Write(console.Output, bank, claims);
        }

        var faults = bank.AllFaults;
        if (faults.Length > 0)
        {
            // An invalid question may contain claims that weren't checked.
            console.Error.WriteLine($"Errors in the bank: {faults.Length}. Run lint to see them.");
        }

        return faults.IsEmpty && claims.All(claim => claim.Holds) ? 0 : 1;
    }

    private static bool HasUncheckedKey(Question question) =>
        question is not { Check: null, Run: null } && !Coverage.IsProved(question) && !KeyProof.IsRefuted(question);

    private static void Write(TextWriter output, QuestionBank bank, IReadOnlyCollection<ProvedClaim> claims)
    {
        foreach (var claim in claims)
        {
            var verdict = claim.Holds ? "holds" : "REFUTED";
            output.WriteLine($"{claim.Question}: {verdict}: {claim.Scenario}: " + (claim.IsDrill
                ? $"{claim.Fact}: {claim.Actual}; expected: {claim.Expected}"
                : $"{claim.Fact} is {claim.Actual ?? "not computed"}, the file says {claim.Expected}"));
        }

        var checkedQuestions = claims.Select(claim => claim.Question).Distinct(StringComparer.Ordinal).Count();
        var holding = claims.Count(claim => claim.Holds);
        output.WriteLine(
            $"Questions: {bank.Questions.Length + bank.ReservedQuestions.Count()}, "
            + $"with a check or a drill: {checkedQuestions}, "
            + $"claims that hold: {holding}, claims refuted: {claims.Count - holding}.");
    }
}
