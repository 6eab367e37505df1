using System.CommandLine;
using System.Text.Encodings.Web;
using System.Text.Json;
using Interview.Questions;

namespace Interview.Cli;

/// <summary>The options shared by question bank commands: the content folders and the output format.</summary>
internal sealed class BankOptions(Defaults defaults)
{
    private static readonly JsonSerializerOptions JsonOptions = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,

        // The output goes to a file or a terminal, not into a page.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly Option<string> _content = new("--content")
    {
        Description = "The content folder.",
        DefaultValueFactory = _ => defaults.Content,
        HelpName = "DIR",
    };

    private readonly Option<string?> _extra = new("--extra")
    {
        Description = "A second folder that adds to the content folder.",
        HelpName = "DIR",
    };

    private readonly Option<bool> _json = new("--json") { Description = "Write JSON." };

    /// <summary>Creates a command that loads the question bank, or reports that its folder is missing.</summary>
    /// <param name="run">Runs the command on the bank and returns the exit code.</param>
    public Command CreateCommand(string name, string description, Func<QuestionBank, ParseResult, int> run)
    {
        var command = new Command(name, description) { _content, _extra, _json };
        command.SetAction(arguments =>
        {
            if (defaults.Note is { } note && arguments.GetResult(_content) is { Implicit: true })
            {
                arguments.InvocationConfiguration.Error.WriteLine(note);
            }

            try
            {
                return run(QuestionBank.Open(GetFolders(arguments), manual: null), arguments);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                arguments.InvocationConfiguration.Error.WriteLine(e.Message);
                return ExitCode.Failed;
            }
        });
        return command;
    }

    /// <summary>Returns the content folder, followed by the <c>--extra</c> folder if there is one.</summary>
    public string[] GetFolders(ParseResult arguments)
    {
        var content = arguments.GetRequiredValue(_content);
        var extra = arguments.GetValue(_extra);
        return extra is null ? [content] : [content, extra];
    }

    /// <summary>Determines whether <c>--json</c> was specified.</summary>
    public bool WantsJson(ParseResult arguments) => arguments.GetValue(_json);

    /// <summary>Writes a value as JSON.</summary>
    public static void WriteJson<T>(TextWriter output, T value) =>
        output.WriteLine(JsonSerializer.Serialize(value, JsonOptions));
}
