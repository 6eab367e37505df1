using Interview.Exchange.Fixing;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;
using Interview.Exchange.OwnMarkdown;
using Interview.Exchange.Prompts;
using Interview.Exchange.Spreadsheets;

namespace Interview.Exchange;

/// <summary>Reads one file of questions, for the command and for the import pages.</summary>
public sealed class ImportReader(string subject, ImportDefaults defaults, IProgress<int>? progress = null)
{
    private readonly FileNames _names = new();
    private readonly List<ImportedFile> _files = [];
    private readonly HashSet<string> _identified = [with(StringComparer.Ordinal)];

    /// <summary>The format's name, or null to detect it.</summary>
    public string? Format { get; init; }

    public SheetOptions SheetOptions { get; init; } = new();

    /// <summary>Whether to keep what a preview needs to correct the questions, which takes more memory.</summary>
    public bool IsForPreview { get; init; }

    public Import Read(Stream input, string fileName)
    {
        var collector = new ImportCollector(progress, subject, Add) { SheetOptions = SheetOptions };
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
                SetText = collector.SetText,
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

    private string Add(Item item)
    {
        var name = _names.Next(item);
        var id = $"{subject}/{name}";
        var text = item.File is { } file ? MarkdownFormat.Rename(file, id) : BankText.Write(item, id, defaults);
        item = PromptCheck.AddDoubt(item);
        _files.Add(new ImportedFile(name, text)
        {
            Line = item.Line,
            PathInSet = item.PathInSet,
            Doubts = item.Doubts,
            Fixable = IsForPreview && item.File is null ? new FixableQuestion(item, defaults) : null,
        });
        if (FileNames.IsIdentified(item, subject, name))
        {
            _identified.Add(name);
        }

        return text;
    }
}
