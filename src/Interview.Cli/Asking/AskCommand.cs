using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Interview.Questions;
using Interview.Questions.Scripts;
using Interview.Questions.Scripts.Matching;

namespace Interview.Cli.Asking;

/// <summary><c>ask</c>: how well the interviewer understands labeled questions, and which ones it misses.</summary>
internal static class AskCommand
{
    public static Command Create(Defaults defaults)
    {
        var options = new BankOptions(defaults);
        var file =
            new Argument<string>("FILE") { Description = "A table with the columns mock, question, and expected." };
        var command = options.CreateCommand(
            "ask", "Asks the interviewer the questions in a file, and lists the misses.", Run);
        command.Add(file);
        return command;

        int Run(QuestionBank bank, ParseResult arguments)
        {
            var console = arguments.InvocationConfiguration;
            var path = arguments.GetRequiredValue(file);
            try
            {
                var results = SavedTable.Read(path, "mock", "question", "expected")
                    .ConvertAll(row => Ask(bank, ToQuestion(row), path, console.Error));
                if (options.WantsJson(arguments))
                {
                    WriteJson(console.Output, path, results);
                }
                else
                {
                    Write(console.Output, path, results);
                }

                return ExitCode.Done;
            }
            catch (FormatException e)
            {
                console.Error.WriteLine(e.Message);
                return ExitCode.Failed;
            }
        }
    }

    private static LabeledQuestion ToQuestion(TableRow row) => new(
        row.Line,
        row.Cells["mock"].ToLowerInvariant(),
        row.Cells["question"],
        row.Cells["expected"].ToLowerInvariant());

    private static Result Ask(QuestionBank bank, LabeledQuestion question, string path, TextWriter notes)
    {
        var mock = bank.Mocks.FirstOrDefault(mock => mock.Slug == question.Mock)
            ?? throw new FormatException($"{path}:{question.Line}: There is no mock \"{question.Mock}\".");
        var script = bank.Scripts.GetScript(mock);
        foreach (var id in question.UnknownTo(script))
        {
            notes.WriteLine($"{path}:{question.Line}: The mock has no answer \"{id}\", so it can't give that one.");
        }

        var understood = script.Understand(question.Question);
        return new Result(
            question, question.OutcomeOf(understood), GetIds(understood.Answers), GetIds(understood.Offers));

        static string[] GetIds(IEnumerable<Intent> intents) => [.. intents.Select(intent => intent.Id)];
    }

    private static void Write(TextWriter output, string path, List<Result> results)
    {
        var misses = results.Where(result => result.Outcome != MatcherOutcome.Right);
        foreach (var (question, outcome, answers, offers) in misses)
        {
            var reply = DescribeReply(answers, offers);
            output.WriteLine(
                $"{path}:{question.Line}: {GetName(outcome)}: {question.Question} "
                + $"({question.Mock}: expected {question.Expected}, got {reply})");
        }

        output.WriteLine($"Questions: {results.Count}");
        foreach (var (outcome, count) in CountOutcomes(results))
        {
            var share = 100.0 * count / Math.Max(1, results.Count);
            output.WriteLine(
                string.Create(CultureInfo.InvariantCulture, $"{count,6} {share,5:0.0}% {Describe(outcome)}"));
        }
    }

    private static string DescribeReply(string[] answers, string[] offers)
    {
        var answer = string.Join('+', answers);
        if (offers.Length == 0)
        {
            return answer.Length > 0 ? answer : "no answer";
        }

        var offer = $"\"{string.Join(" or ", offers)}?\"";
        return answer.Length > 0 ? $"{answer}, then {offer}" : offer;
    }

    /// <summary>Writes one JSON line for each miss, and a final line with the counts.</summary>
    private static void WriteJson(TextWriter output, string path, List<Result> results)
    {
        var misses = results.Where(result => result.Outcome != MatcherOutcome.Right);
        foreach (var (asked, outcome, answers, offers) in misses)
        {
            var (line, mock, question, expected) = asked;
            var miss = new { path, line, mock, question, expected, outcome = GetName(outcome), answers, offers };
            output.WriteLine(JsonSerializer.Serialize(miss));
        }

        var counts = CountOutcomes(results).Select(entry => $"\"{GetName(entry.Outcome)}\": {entry.Count}");
        output.WriteLine($"{{\"questions\": {results.Count}, {string.Join(", ", counts)}}}");
    }

    private static IEnumerable<(MatcherOutcome Outcome, int Count)> CountOutcomes(List<Result> results) =>
        Enum.GetValues<MatcherOutcome>().Select(
            outcome => (outcome, results.Count(result => result.Outcome == outcome)));

    private static string GetName(MatcherOutcome outcome) => $"{outcome}".ToLowerInvariant();

    private static string Describe(MatcherOutcome outcome) => outcome switch
    {
        MatcherOutcome.Right => "correct on the first try",
        MatcherOutcome.Offered => "offered: asked to clarify, with the correct choice listed",
        MatcherOutcome.Asked => "asked to clarify, without the correct choice",
        MatcherOutcome.None => "none: not understood",
        _ => "wrong: got another question's answer",
    };

    private sealed record Result(LabeledQuestion Question, MatcherOutcome Outcome, string[] Answers, string[] Offers);
}
