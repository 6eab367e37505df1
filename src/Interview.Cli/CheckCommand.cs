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
        var file = new Argument<string?>("FILE")
        {
            Description = "A question file to check by itself. It can be in any folder.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        const string Purpose = "Compares each answer key with its question's run.";
        var command = options.CreateCommand("check", Purpose, (bank, arguments) =>
        {
            var console = arguments.InvocationConfiguration;
            var asJson = options.WantsJson(arguments);
            if (arguments.GetValue(guess))
            {
                return Guess(bank, console, asJson);
            }

            return arguments.GetValue(file) is { } path
                ? CheckFile(QuestionFileCheck.Run(bank, path), console, asJson)
                : Prove(bank, console, asJson);
        });
        command.Add(file);
        command.Add(guess);
        command.Validators.Add(result =>
        {
            if (result.GetValue(guess) && result.GetValue(file) is not null)
            {
                result.AddError("--guess measures the whole bank, so it takes no file.");
            }
        });
        return command;
    }

    /// <summary>Writes the run that refutes a claim, if there is one, indented below its message.</summary>
    public static void WriteTranscript(TextWriter output, ProvedClaim claim)
    {
        foreach (var line in claim.Transcript?.Split('\n') ?? [])
        {
            output.WriteLine($"    {line}");
        }
    }

    private static int Guess(QuestionBank bank, InvocationConfiguration console, bool asJson)
    {
        // The JSON output keeps its released shape, so the cues go to standard error there.
        GuesserTable.Write(console.Output, TestWiseGuessing.Play(bank), asJson);
        GuesserTable.WriteCues(asJson ? console.Error : console.Output, TestWiseGuessing.MeasureCues(bank));
        return ExitCode.Done;
    }

    private static int CheckFile(QuestionFileCheck check, InvocationConfiguration console, bool asJson)
    {
        check.Write(asJson ? console.Error : console.Output);
        if (asJson)
        {
            WriteJson(console.Output, check.Claims);
        }

        return check.Faults.IsEmpty ? ExitCode.Done : ExitCode.Failed;
    }

    private static int Prove(QuestionBank bank, InvocationConfiguration console, bool asJson)
    {
        var claims = AnswerProof.Prove(bank);
        var questions = bank.Questions.Concat(bank.ReservedQuestions);
        var notes = asJson ? console.Error : console.Output;
        foreach (var question in questions.Where(HasUncheckedKey))
        {
            notes.WriteLine($"{question.Id}: the key isn't checked by a run.");
        }

        if (asJson)
        {
            WriteJson(console.Output, claims);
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

        return faults.IsEmpty && claims.All(claim => claim.Holds) ? ExitCode.Done : ExitCode.Failed;
    }

    private static bool HasUncheckedKey(Question question)
    {
        var hasRun = question.Check is not null || question.Run is not null;
        return hasRun && !Coverage.IsProved(question) && !KeyProof.IsRefuted(question);
    }

    private static void WriteJson(TextWriter output, IEnumerable<ProvedClaim> claims) =>
        BankOptions.WriteJson(output, claims.Select(claim => new
        {
            claim.Question,
            claim.Scenario,
            claim.Fact,
            claim.Expected,
            claim.Actual,
            claim.Holds,
        }));

    private static void Write(TextWriter output, QuestionBank bank, IReadOnlyCollection<ProvedClaim> claims)
    {
        foreach (var claim in claims)
        {
            var verdict = claim.Holds ? "holds" : "REFUTED";
            var finding = claim.IsDrill
                ? $"{claim.Fact}: {claim.Actual}; expected: {claim.Expected}"
                : $"{claim.Fact} is {claim.Actual ?? "not computed"}, the file says {claim.Expected}";
            output.WriteLine($"{claim.Question}: {verdict}: {claim.Scenario}: {finding}");
            WriteTranscript(output, claim);
        }

        var checkedQuestions = claims.Select(claim => claim.Question).Distinct(StringComparer.Ordinal).Count();
        var holding = claims.Count(claim => claim.Holds);
        output.WriteLine(
            $"Questions: {bank.Questions.Length + bank.ReservedQuestions.Count()}, "
            + $"with a check or a drill: {checkedQuestions}, "
            + $"claims that hold: {holding}, claims refuted: {claims.Count - holding}.");
    }
}
