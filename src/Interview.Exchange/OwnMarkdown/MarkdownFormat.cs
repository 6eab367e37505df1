using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using Interview.Exchange.FreeText;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;
using Interview.Exchange.Unused;
using Interview.Questions;

namespace Interview.Exchange.OwnMarkdown;

/// <summary>The bank's own files in a zip file: nothing is lost. Also reads one file, or a list.</summary>
internal sealed partial class MarkdownFormat : IExchangeFormat
{
    private const string FileEnding = ".md";

    public string Name => "markdown";

    public string Title => "Markdown";

    public string Extension => FileEnding;

    public FormatCapabilities Capabilities => FormatCapabilities.Everything;

    public void Write(IReadOnlyList<Item> items, Stream output)
    {
        using var archive = new ZipArchive(output, ZipArchiveMode.Create, leaveOpen: true);
        foreach (var item in items)
        {
            Archive.Add(archive, $"questions/{item.Id}{FileEnding}", Encoding.UTF8.GetBytes(item.File!));
        }

        Archive.AddPictures(archive, items);
    }

    public void Read(Stream input, ImportCollector collector)
    {
        var bytes = LimitedReader.Bytes(input);
        var isZip = bytes.AsSpan().StartsWith("PK"u8);
        if (!isZip)
        {
            ReadDocument(LimitedReader.ReadText(bytes), collector);
            return;
        }

        if (FormatDetector.ContainsEntry(bytes, MarkdownFolder.SetFileName))
        {
            ReadSetFolder(bytes, collector);
            return;
        }

        var entries = LimitedReader.ReadEntries(LimitedReader.AsStream(bytes));
        var pictures = entries.Where(entry => PictureFile.GetMediaType(entry.Name) is not null)
            .DistinctBy(entry => entry.Name, StringComparer.Ordinal)
            .ToDictionary(entry => entry.Name, entry => entry.Bytes, StringComparer.Ordinal);
        var importPicture = collector.Album.CreateImporter(
            address => pictures.GetValueOrDefault(address.TrimStart('/')));
        foreach (var (name, entry) in entries)
        {
            if (name.EndsWith(FileEnding, StringComparison.Ordinal))
            {
                collector.Try(1, name, () => ReadEntry(name, entry, importPicture, collector), source: []);
            }
            else if (!pictures.ContainsKey(name))
            {
                collector.Note(1, $"\"{name}\" isn't a question and was skipped.");
            }
        }
    }

    /// <summary>Replaces the ID in a question file.</summary>
    public static string Rename(string file, string id) => IdRegex().Replace(file, $"id: {id}", count: 1);

    private static void ReadSetFolder(byte[] zip, ImportCollector collector)
    {
        var (files, problem) = MarkdownFolder.Read(LimitedReader.AsStream(zip), MarkdownFolder.SetFileName);
        collector.SetText = problem is null
            ? files[MarkdownFolder.SetFileName]
            : throw new UnreadableException(problem);

        // The first file with an ID keeps it, so a question's own file goes before any copy of it.
        var questions = files.Remove(MarkdownFolder.SetFileName).OrderByDescending(
            file => file.Key.EndsWith(
                IdRegex().Match(file.Value).Groups["id"].Value + FileEnding, StringComparison.Ordinal));
        foreach (var (path, text) in questions)
        {
            var source = new SourceText(1, text) { Location = path, Content = "" };
            if (path.StartsWith(MarkdownFolder.QuestionsFolder, StringComparison.OrdinalIgnoreCase))
            {
                collector.Take(1, path, () => ReadQuestion(path, text, _ => null) with { PathInSet = path }, [source]);
            }
            else
            {
                collector.Note(1, $"\"{path}\" isn't in the folder {MarkdownFolder.QuestionsFolder} and was skipped.");
            }
        }
    }

    private static void ReadEntry(
        string name, byte[] bytes, Func<string, string?> importPicture, ImportCollector collector)
    {
        // The file is kept whole, so Content is empty: the check for lost words has nothing to find.
        var text = LimitedReader.ReadText(bytes);
        var source = new SourceText(1, text) { Location = name, Content = "" };
        collector.Take(1, name, () => ReadQuestion(name, text, importPicture), [source]);
    }

    // Site generators use front matter too, but theirs has no kind.
    private static void ReadDocument(string text, ImportCollector collector)
    {
        var hasFrontMatter = text.AsSpan().TrimStart().StartsWith("---", StringComparison.Ordinal);
        var hasBankId = FrontMatter.Split(text).Keys?.Get("id").Contains('/', StringComparison.Ordinal) == true;
        if (hasBankId || (hasFrontMatter && text.Contains("\nkind:", StringComparison.Ordinal)))
        {
            collector.Take(1, "", () => ReadQuestion("the file", text, _ => null), source: []);
        }
        else if (hasFrontMatter && text.Contains("\n. . .\n", StringComparison.Ordinal))
        {
            throw new UnreadableException("Cards between --- lines aren't supported. A question file needs a kind.");
        }
        else
        {
            FreeTextReader.Read(text, collector);
        }
    }

    /// <summary>Wraps a question file in an item. Only its File is written, but an item needs a prompt.</summary>
    private static Item ReadQuestion(string name, string source, Func<string, string?> importPicture)
    {
        var text = PictureLinks.Replace(source, address => importPicture(address) ?? address).TrimStart();
        if (text.Split('\n', 2) is not [var first, var rest] || first.TrimEnd() != "---")
        {
            throw new UnreadableException($"No question was found in {name}: its first line must be ---.");
        }

        // A team's editor shows a question without its ID. Such a question is named after its title.
        var keys = rest.Split("\n---", 2)[0];
        if (IdRegex().Match(keys) is { Success: true } id)
        {
            return new Item { Kind = "", Id = id.Groups["id"].Value, Prompt = text, File = text };
        }

        return new Item
        {
            Kind = "",
            Title = TitleLineRegex().Match(keys).Groups["title"].Value,
            Prompt = text,
            File = $"---\nid: unnamed\n{rest}",
        };
    }

    [GeneratedRegex(
        "^title: *(?<title>.*)$",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex TitleLineRegex();

    [GeneratedRegex(
        "^id: *(?<id>[^ \n]+) *$",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex IdRegex();
}
