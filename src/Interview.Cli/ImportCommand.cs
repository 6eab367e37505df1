using System.CommandLine;
using Interview.Exchange;
using Interview.Exchange.Limits;
using Interview.Exchange.Unused;

namespace Interview.Cli;

/// <summary><c>import</c>: converts another program's export to question files.</summary>
internal sealed class ImportCommand
{
    // These two estimate how much memory linting the imported files takes.
    private const int LintBytesPerQuestion = 10_000;
    private const long LintBytesPerCharacter = 10;

    private readonly SheetArguments _sheet = new();
    private readonly Argument<string> _file = new("FILE") { Description = "The file to read." };
    private readonly Option<string?> _format = FormatOption.Create();
    private readonly Option<string?> _topic = new("--topic") { Description = "The topic for questions without one." };
    private readonly Option<int?> _level =
        new("--level") { Description = "The level for questions without one, 1 to 5." };
    private readonly Option<string?> _source =
        new("--source") { Description = "The source for questions without one." };
    private readonly Option<bool> _dryRun = new("--dry-run") { Description = "Only show what would be written." };
    private readonly Option<bool> _replace = new("--replace") { Description = "Overwrite existing files." };
    private readonly Option<bool> _includeHeld =
        new("--include-held") { Description = "Also write questions that would be held back." };

    private readonly Option<bool> _json = new("--json") { Description = "Write JSON." };

    private readonly Option<string> _to = new("--to")
    {
        Description = "The folder of the subject to import into, such as content/questions/replication.",
        HelpName = "DIR",
        Required = true,
    };

    public static Command Create()
    {
        var import = new ImportCommand();
        var command = new Command("import", "Converts another program's export into question files.")
        {
            import._file, import._format, import._to, import._topic, import._level, import._source, import._dryRun,
            import._replace, import._includeHeld, import._json,
        };
        import._sheet.AddTo(command);
        command.SetAction(import.Run);
        return command;
    }

    private int Run(ParseResult arguments)
    {
        try
        {
            return Run(arguments, arguments.GetRequiredValue(_file));
        }
        catch (OutOfMemoryException)
        {
            arguments.InvocationConfiguration.Error.WriteLine(LimitedReader.NotEnoughMemory);
            return ExitCode.Failed;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException)
        {
            arguments.InvocationConfiguration.Error.WriteLine(e.Message);
            return ExitCode.Failed;
        }
    }

    private int Run(ParseResult arguments, string path)
    {
        var folder = new SubjectFolder(arguments.GetRequiredValue(_to));
        var error = arguments.InvocationConfiguration.Error;
        var beforeRenaming = Read(arguments, path, folder.SubjectSlug);
        var import = beforeRenaming.Among(folder.SubjectSlug, folder.ReadQuestions());
        if (import.Problem is { } problem)
        {
            foreach (var note in import.Notes.Where(note => note != problem))
            {
                error.WriteLine($"{path}:{note.Line}: {note.What}");
            }

            foreach (var line in import.Unused.SelectMany(text => Describe(text, path)))
            {
                error.WriteLine(line);
            }

            throw new IOException($"{path}:{problem.Line}: {problem.What} Nothing was written.");
        }

        folder.Check(import.Files, arguments.GetValue(_replace));
        if (!arguments.GetValue(_dryRun))
        {
            folder.Write(import);
        }

        var renamed = beforeRenaming.Files.Zip(import.Files)
            .Where(file => file.First.Name != file.Second.Name)
            .Select(file => $"{file.First.Name}.md is another question, so this one is {file.Second.Name}.md.");
        Report(arguments, import, folder, path, renamed);
        var isComplete = import.Notes.IsEmpty && import.Unused.All(text => text.Reason.IsExpected);
        return isComplete ? ExitCode.Done : ExitCode.DoneWithLosses;
    }

    private static IEnumerable<string> Describe(UnusedText text, string path)
    {
        var location = text.Source.Location is { } cell ? $" ({cell})" : "";
        yield return $"{path}:{text.Source.Line}: Unused text{location}. {text.Reason.Description}";
        foreach (var line in text.Source.Text.Split('\n'))
        {
            yield return $"    {line}".TrimEnd();
        }
    }

    private Import Read(ParseResult arguments, string path, string subject)
    {
        var console = arguments.InvocationConfiguration;
        var defaults = new ImportDefaults(
            arguments.GetValue(_topic), arguments.GetValue(_level), arguments.GetValue(_source));
        using var input = File.OpenRead(path);
        var reader = new ImportReader(
            subject, defaults, ReadingProgress.Start(input, console.Error, TimeProvider.System))
        {
            Format = arguments.GetValue(_format),
            SheetOptions = _sheet.Parse(arguments),
        };
        var import = reader.Read(input, path);
        if (!arguments.GetValue(_includeHeld) && import.Files.Any(file => !file.Doubts.IsEmpty))
        {
            console.Error.WriteLine("Fix the questions that are held back, or import them with --include-held.");
            import = import.HoldBack();
        }

        if (import.Layout is not { } layout)
        {
            return import;
        }

        var notes = arguments.GetValue(_json) ? console.Error : console.Output;
        foreach (var line in SheetArguments.Describe(layout))
        {
            notes.WriteLine(line);
        }

        var warnings = layout.Warnings.Select(warning => new Note(Line: 1, warning));
        return import with { Notes = [.. warnings, .. import.Notes] };
    }

    private void Report(
        ParseResult arguments, Import import, SubjectFolder folder, string path, IEnumerable<string> renamed)
    {
        var output = arguments.InvocationConfiguration.Output;
        var isDryRun = arguments.GetValue(_dryRun);
        var files = import.Files.Select(file => SubjectFolder.GetPath(folder.SubjectSlug, file)).ToList();
        var lintBytes = import.Files.Sum(file => LintBytesPerQuestion + (LintBytesPerCharacter * file.Text.Length));
        var canLint = lintBytes < LimitedReader.AvailableMemory;
        var gaps = isDryRun || !canLint ? [] : folder.Lint(import.Files).ToList();
        var gapCount = canLint ? $"{gaps.Count}" : "not checked, because lint needs more memory";
        if (arguments.GetValue(_json))
        {
            var unused = import.Unused.Select(text =>
                new { text.Source.Line, text.Location, text.Source.Text, Reason = text.Reason.Description });
            BankOptions.WriteJson(
                output, new { Files = files, LeftOut = import.Notes, Unused = unused, Gaps = canLint ? gaps : null });
            return;
        }

        var notes = import.Notes.Select(note => $"{path}:{note.Line}: {note.What}");
        var lines = isDryRun ? files.Select(file => $"{file} would be written.") : gaps.Select(gap => gap.ToString());
        var unusedLines = import.Unused.SelectMany(text => Describe(text, path));
        foreach (var line in notes.Concat(unusedLines).Concat(renamed).Concat(lines))
        {
            output.WriteLine(line);
        }

        output.WriteLine(isDryRun
            ? $"Questions read: {files.Count}. Nothing was written."
            : $"Questions written: {files.Count}, problems to fix in them: {gapCount}.");
    }
}
