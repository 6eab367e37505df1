using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using Interview.Questions.Reading;
using Interview.Simulation.Histories;

namespace Interview.Cli;

/// <summary><c>history</c>: reports whether a recorded history is linearizable, and if not, why.</summary>
internal sealed class HistoryCommand
{
    private const int Linearizable = 0;
    private const int Contradictory = 1;
    private const int Unreadable = 2;
    private const int Undecided = 3;

    /// <summary>Keeps the text output readable. JSON output isn't truncated.</summary>
    private const int MaxLines = 12;
    private const int MaxColumns = 120;

    /// <summary>The characters that a truncated line keeps at its start.</summary>
    private const int HeadLength = 60;

    /// <summary>The characters that a truncated line keeps at its end.</summary>
    private const int TailLength = 50;

    private readonly Argument<string> _file = new("FILE")
    {
        Description = "JSON lines, the short form, or a history from Jepsen, Knossos, Maelstrom, or Porcupine's tests.",
    };

    private readonly Option<string?> _initial = new("--initial")
    {
        Description = "The value of a register before its first write: usually 0, and nil in a Jepsen history.",
        HelpName = "VALUE",
    };

    private readonly Option<long> _states = new("--states")
    {
        Description = "How many states to search before giving up.",
        DefaultValueFactory = _ => Consistency.DefaultMaxStates,
        HelpName = "NUMBER",
    };

    private readonly Option<bool> _json = new("--json") { Description = "Write JSON." };

    public static Command Create()
    {
        var history = new HistoryCommand();
        var command = new Command(
            "history",
            "Checks whether a history is linearizable. Exit code: 0 yes, 1 no, 2 unreadable, 3 undecided.")
        {
            history._file, history._initial, history._states, history._json,
        };
        command.SetAction(history.Run);
        return command;
    }

    private int Run(ParseResult arguments)
    {
        var path = arguments.GetRequiredValue(_file);
        var console = arguments.InvocationConfiguration;
        try
        {
            var history = HistoryFile.Read(TextFile.Decode(File.ReadAllBytes(path)), arguments.GetValue(_initial));
            if (history.Operations.IsEmpty)
            {
                throw new FormatException("Line 1: there is no operation in the file.");
            }

            var result = history.Linearizable(Math.Max(1, arguments.GetValue(_states)));
            if (arguments.GetValue(_json))
            {
                WriteJson(console.Output, history, result);
            }
            else
            {
                Write(console.Output, path, history, result);
            }

            return result.Outcome switch
            {
                Outcome.Legal => Linearizable,
                Outcome.Illegal => Contradictory,
                _ => Undecided,
            };
        }
        catch (Exception e) when (e is FormatException or IOException or UnauthorizedAccessException)
        {
            console.Error.WriteLine(e is FormatException ? $"{path}: {e.Message}" : e.Message);
            return Unreadable;
        }
    }

    private static void Write(TextWriter output, string path, HistoryFile history, ConsistencyResult result)
    {
        output.WriteLine(result.Outcome switch
        {
            Outcome.Legal => $"{path}: linearizable. Operations: {history.Operations.Length}.",
            Outcome.Illegal => $"{path}: not linearizable.",
            _ => string.Create(
                CultureInfo.InvariantCulture,
                $"{path}: undecided after {result.States} states. Allow more with --states."),
        });
        if (result.Core is { } core)
        {
            output.WriteLine(history.Explain(core));
            Write(output, "These operations contradict each other:", history, core.Operations);
            Write(output, "Values that they saw come from:", history, core.Context);
        }
    }

    private static void Write(
        TextWriter output, string title, HistoryFile history, ImmutableArray<int> operations)
    {
        if (operations.Length > 0)
        {
            output.WriteLine(title);
        }

        foreach (var line in FormatLines(history, operations).Take(MaxLines))
        {
            var shown = line.Length > MaxColumns ? $"{line[..HeadLength]} … {line[^TailLength..]}" : line;
            output.WriteLine($"  {shown}");
        }

        if (operations.Length > MaxLines)
        {
            output.WriteLine($"  … and {operations.Length - MaxLines} more, which --json lists.");
        }
    }

    private static void WriteJson(TextWriter output, HistoryFile history, ConsistencyResult result) =>
        BankOptions.WriteJson(output, new
        {
            Linearizable = result.Outcome switch { Outcome.Legal => "yes", Outcome.Illegal => "no", _ => "unknown" },
            Operations = history.Operations.Length,
            result.States,
            Why = result.Core is { } core ? history.Explain(core) : null,
            Contradiction = FormatLines(history, result.Core?.Operations ?? []),
            Context = FormatLines(history, result.Core?.Context ?? []),
        });

    private static IEnumerable<string> FormatLines(HistoryFile history, ImmutableArray<int> operations) =>
        operations.Select(index => history.LineOf(history.Operations[index]));
}
