using System.IO.Compression;
using System.Xml.Linq;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;

namespace Interview.Exchange.Qti;

/// <summary>
/// QTI 3.0: a zip file with a manifest and one item per question. Also reads single items, QTI 2, and QTI 1.2.
/// </summary>
internal sealed class QtiFormat : IExchangeFormat
{
    public string Name => "qti";

    public string Title => "QTI 3";

    public string Family => "QTI";

    public string? Extension => null;

    public FormatCapabilities Capabilities { get; } = new()
    {
        Kinds =
        [
            ItemKind.SingleChoice, ItemKind.MultipleChoice, ItemKind.Numeric, ItemKind.Match, ItemKind.Order,
            ItemKind.Cloze, ItemKind.Open,
        ],
        Feedback = [ItemKind.SingleChoice, ItemKind.MultipleChoice],
        Pictures = true,
        Words = true,
        SeveralGaps = true,
    };

    public void Write(IReadOnlyList<Item> items, Stream output)
    {
        using var archive = new ZipArchive(output, ZipArchiveMode.Create, leaveOpen: true);
        var files = items.Select((item, index) => (File: $"items/{index + 1:D4}.xml", Item: item)).ToList();
        Add(archive, QtiPackage.Manifest, QtiManifest.Write(files));
        foreach (var (file, item) in files)
        {
            Add(archive, file, QtiWriter.Write(item, Path.GetFileNameWithoutExtension(file)));
        }

        Archive.AddPictures(archive, items);
    }

    public void Read(Stream input, ImportCollector collector)
    {
        var bytes = LimitedReader.Bytes(input);
        var isZip = bytes.AsSpan().StartsWith("PK"u8);
        if (!isZip)
        {
            new QtiFiles(QtiPackage.Empty(collector.Album), manifest: "", collector).Read("the file", bytes, tags: []);
            return;
        }

        var package = QtiPackage.Read(bytes, collector.Album);
        if (!package.Manifests.Any())
        {
            throw new UnreadableException($"The zip file has no {QtiPackage.Manifest}.");
        }

        foreach (var manifest in package.Manifests)
        {
            new QtiFiles(package, manifest, collector).ReadAll();
        }
    }

    private static void Add(ZipArchive archive, string name, XElement root)
    {
        using var stream = new MemoryStream();
        new XDocument(root).Save(stream, SaveOptions.DisableFormatting | SaveOptions.OmitDuplicateNamespaces);
        Archive.Add(archive, name, stream.ToArray());
    }
}
