using System.CommandLine;
using System.Text.Encodings.Web;
using System.Text.Json;
using Interview.Questions;

namespace Interview.Cli;

/// <summary>What every command on the bank takes: the content folder and the form of the output.</summary>
internal sealed class BankOptions(Defaults defaults)
{
    private static readonly JsonSerializerOptions JsonForm = new(JsonSerializerDefaults.Web)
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

    /// <summary>A command that reads a bank, or says in one line that the folder is missing.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="description">What it does.</param>
    /// <param name="run">Works on the bank and gives the exit code.</param>
    public Command Command(string name, string description, Func<QuestionBank, ParseResult, int> run)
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
                return run(QuestionBank.Load(Folders(arguments), manual: null), arguments);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                arguments.InvocationConfiguration.Error.WriteLine(e.Message);
                return 1;
            }
        });
        return command;
    }

    /// <summary>The content folder, and the one that adds to it.</summary>
    public string[] Folders(ParseResult arguments) =>
        [arguments.GetRequiredValue(_content), .. arguments.GetValue(_extra) is { } extra ? new[] { extra } : []];

    /// <summary>Whether JSON is wanted.</summary>
    public bool WantsJson(ParseResult arguments) => arguments.GetValue(_json);

    /// <summary>Writes a value as JSON.</summary>
    public static void WriteJson<T>(TextWriter output, T value) =>
        output.WriteLine(JsonSerializer.Serialize(value, JsonForm));
}
