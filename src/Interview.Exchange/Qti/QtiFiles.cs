using Interview.Exchange.Limits;

namespace Interview.Exchange.Qti;

/// <summary>Reads the files with questions that a manifest lists, each as its version of QTI needs it.</summary>
/// <param name="manifest">The path of the manifest in the package.</param>
internal sealed class QtiFiles(QtiPackage package, string manifest, ImportCollector collector)
{
    private readonly Qti1Quiz _quizzes = new(
        collector, bank => package.Locate(manifest, CanvasFiles.Whole(bank)) is not null);

    /// <summary>Reads every resource in the manifest, and reports those that aren't questions.</summary>
    public void ReadAll()
    {
        var resources = QtiManifest.Read(SafeXml.Read(package[manifest])).ToList();
        foreach (var resource in resources.Where(resource => resource.HasQuestions))
        {
            var path = package.Locate(manifest, CanvasFiles.Whole(resource.Identifier))
                ?? package.Locate(manifest, resource.File);
            if (path is null)
            {
                collector.Skip(resource.Line, $"{QtiPackage.Manifest} names \"{resource.File}\", which is missing.");
                continue;
            }

            var isFirstUse = package.Use(path);
            if (isFirstUse)
            {
                Read(path, package[path], resource.Tags);
            }
        }

        foreach (var other in resources.Where(resource => !resource.HasQuestions && !IsUsed(resource.File)))
        {
            collector.Note(other.Line, $"\"{other.File}\" isn't a question and was skipped.");
        }
    }

    /// <summary>Reads an item, or a quiz of QTI 1.</summary>
    public void Read(string path, byte[] bytes, IEnumerable<string> tags) =>
        collector.Try(1, path, () => ReadFile(path, bytes, tags), source: []);

    private void ReadFile(string path, byte[] bytes, IEnumerable<string> tags)
    {
        var root = SafeXml.Read(bytes).Root!;
        var keep = package.Pictures(path, manifest);
        if (root.Name.LocalName == Qti1Quiz.Root)
        {
            _quizzes.Read(root, keep);
            return;
        }

        Qti2Names.Rename(root);
        new QtiReader(root, collector, keep).Read([.. tags]);
    }

    private bool IsUsed(string file) => file.EndsWith(CanvasFiles.Settings, StringComparison.Ordinal)
        || (package.Locate(manifest, file) is { } path && package.IsUsed(path));
}
