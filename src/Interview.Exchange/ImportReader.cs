using Interview.Exchange.Items;
using Interview.Exchange.Limits;
using Interview.Exchange.OwnMarkdown;
using Interview.Exchange.Prompts;
using Interview.Exchange.Spreadsheets;

namespace Interview.Exchange;

/// <summary>Reads one file of questions, for the command and for the import pages.</summary>
public sealed class ImportReader(string module, ImportDefaults defaults, IProgress<int>? progress = null)
{
    private const int MaxRubricPoints = 8;

    private readonly FileNames _names = new();
    private readonly List<ImportedFile> _files = [];
    private readonly HashSet<string> _identified = [with(StringComparer.Ordinal)];

    /// <summary>The format's name, or null to detect it.</summary>
    public string? Format { get; init; }

    public SheetOptions SheetOptions { get; init; } = new();

    public Import Read(Stream input, string fileName)
    {
        var collector = new ImportCollector(progress, module, Add) { SheetOptions = SheetOptions };
        try
        {
            var bytes = LimitedReader.Bytes(input);
            if (bytes.Length == 0)
            {
                throw new UnreadableException("The file is empty.");
            }

            var format = ExchangeFormats.Find(Format ?? FormatDetector.Detect(fileName, bytes));
            format.Read(LimitedReader.AsStream(bytes), collector);
            return new Import([.. _files], [.. collector.Notes], FindProblem(collector, format))
            {
                Pictures = collector.Album.GetPictures(_files.SelectMany(file => PictureLinks.FindAll(file.Text))),
                Identified = _identified,
                Layout = collector.Layout,
                Unused = [.. collector.Unused],
                ColumnParts = collector.ColumnParts,
            };
        }
        catch (UnreadableException e)
        {
            return new Import([], [], new Note(Math.Max(1, e.Line), e.Message)) { Layout = collector.Layout };
        }
    }

    private Note? FindProblem(ImportCollector collector, IExchangeFormat format)
    {
        if (_files.Count > 0)
        {
            return null;
        }

        return collector.FirstSkipped
            ?? new Note(1, $"No question in the format {format.Family} was found in this file.");
    }

    /// <summary>A rubric of one line, such as "retries, backoff, jitter", may be a list of points.</summary>
    private static Item? SplitRubric(Item item)
    {
        var rubric = Sections.Split(item.Explanation).GetValueOrDefault(Sections.Rubric);
        if (item.Kind != ItemKind.Open || rubric is not ['*', ' ', .. var point] || point.AsSpan().ContainsAny("\n(`*"))
        {
            return null;
        }

        var points = point.Split([", and ", ", ", "; "], StringSplitOptions.TrimEntries);
        return points.Length is > 1 and <= MaxRubricPoints
            ? item with { Explanation = Sections.Set(item.Explanation, Sections.Rubric, Sections.List(points)) }
            : null;
    }

    private string Add(Item item)
    {
        var name = _names.Next(item);
        var id = $"{module}/{name}";
        var text = item.File is { } file ? MarkdownFormat.Rename(file, id) : BankText.Write(item, id, defaults);
        var warning = new PromptCheck(item, corrected => BankText.Write(corrected, id, defaults)).FindWarning();
        _files.Add(new ImportedFile(name, text)
        {
            Line = item.Line,
            Warning = warning,
            WithSplitRubric = SplitRubric(item) is { } split ? BankText.Write(split, id, defaults) : null,
        });
        if (FileNames.IsIdentified(item, module, name))
        {
            _identified.Add(name);
        }

        return text;
    }
}
