using Interview.Exchange.Items;
using Interview.Exchange.Limits;
using Interview.Exchange.OwnMarkdown;
using Interview.Exchange.Spreadsheets;

namespace Interview.Exchange;

/// <summary>Reads one file of questions, for the command and for the import pages.</summary>
internal sealed class ImportReader(string module, ImportDefaults defaults, IProgress<int>? progress = null)
{
    private readonly FileNames _names = new();
    private readonly List<ImportedFile> _files = [];
    private readonly HashSet<string> _identified = new(StringComparer.Ordinal);

    /// <summary>The format's name, or null to detect it.</summary>
    public string? Format { get; init; }

    public SheetOptions SheetOptions { get; init; } = new();

    public Import Read(Stream input, string fileName)
    {
        var intake = new Intake(progress, module, Add) { SheetOptions = SheetOptions };
        try
        {
            var bytes = Capped.Bytes(input);
            if (bytes.Length == 0)
            {
                throw new UnreadableException("The file is empty.");
            }

            var format = ExchangeFormats.Find(Format ?? FormatDetector.Detect(fileName, bytes));
            format.Read(Capped.AsStream(bytes), intake);
            var problem = _files.Count == 0
                ? intake.FirstSkipped ?? new Note(1,
                    $"No question in the format {format.Family} was found in this file.")
                : null;
            return new Import([.. _files], [.. intake.Notes], problem)
            {
                Pictures = intake.Album.GetPictures(_files.SelectMany(file => PictureLinks.FindAll(file.Text))),
                Identified = _identified,
                Layout = intake.Layout,
            };
        }
        catch (UnreadableException e)
        {
            return new Import([], [], new Note(Math.Max(1, e.Line), e.Message)) { Layout = intake.Layout };
        }
    }

    private void Add(Item item)
    {
        var name = _names.Next(item);
        var id = $"{module}/{name}";
        var text = item.File is { } file ? MarkdownFormat.Renamed(file, id) : BankText.Of(item, id, defaults);
        _files.Add(new ImportedFile(name, text) { Line = item.Line });
        if (FileNames.IsIdentified(item))
        {
            _identified.Add(name);
        }
    }
}
