using System.IO.Compression;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;

namespace Interview.Exchange.Anki;

/// <summary>An Anki deck in the format that every version imports: schema 11 in a zip file.</summary>
/// <param name="clock">Supplies modification times. Anki updates an existing note only from a newer one.</param>
internal sealed class AnkiFormat(TimeProvider clock) : IExchangeFormat
{
    public string Name => "anki";

    public string Title => "Anki";

    public string Extension => ".apkg";

    public FormatCapabilities Capabilities { get; } = new()
    {
        Kinds = [ItemKind.SingleChoice, ItemKind.MultipleChoice, ItemKind.Open],
        Pictures = true,
        Feedback = [ItemKind.SingleChoice, ItemKind.MultipleChoice],
    };

    public void Write(IReadOnlyList<Item> items, Stream output)
    {
        using var archive = new ZipArchive(output, ZipArchiveMode.Create, leaveOpen: true);
        Archive.Add(
            archive,
            AnkiPackage.Collection,
            AnkiCollection.Write([.. items.Select(AnkiNote.Of)], clock.GetUtcNow()));
        AnkiPackage.AddPictures(archive, items.SelectMany(item => item.Pictures));
    }

    public void Read(Stream input, ImportCollector collector)
    {
        var bytes = LimitedReader.Bytes(input);
        var isZip = bytes.AsSpan().StartsWith("PK"u8);
        if (!isZip)
        {
            new AnkiText(collector).Read(LimitedReader.ReadText(bytes));
            return;
        }

        var package = AnkiPackage.Read(bytes);
        var keep = collector.Album.CreateImporter(package.ReadPicture);
        foreach (var (index, note) in AnkiCollection.Read(package.Notes).Index())
        {
            if (note.HasSound)
            {
                collector.Note(index + 1, "An audio clip was skipped.");
            }

            note.AddTo(collector, index + 1, keep);
        }
    }
}
