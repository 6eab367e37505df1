using System.Collections.Immutable;
using Interview.Exchange;
using Interview.Questions;
using Interview.Questions.Reading;

namespace Interview.Cli;

/// <summary>A subject's question folder. A write saves either all of its files or none.</summary>
internal sealed class SubjectFolder(string path)
{
    private readonly string _path = Path.GetFullPath(path);

    /// <summary>The subject's slug.</summary>
    public string SubjectSlug => Path.GetFileName(Path.TrimEndingDirectorySeparator(_path));

    private string Content => Path.GetFullPath(Path.Combine(_path, "..", ".."));

    /// <summary>Returns a question file's path, relative to the content folder.</summary>
    public static string GetPath(string subject, ImportedFile file) => $"questions/{subject}/{file.Name}.md";

    /// <summary>Reads the text of the existing questions, keyed by file name.</summary>
    public Dictionary<string, string> ReadQuestions()
    {
        if (!Directory.Exists(_path))
        {
            return [with(StringComparer.Ordinal)];
        }

        return ContentFolders.ListVisibleFiles(_path, "*.md", SearchOption.TopDirectoryOnly)
            .ToDictionary(file => Path.GetFileNameWithoutExtension(file), File.ReadAllText, StringComparer.Ordinal);
    }

    /// <summary>Verifies that the files can be written.</summary>
    /// <exception cref="IOException">
    /// The folder isn't a subject folder, or a file exists and must not be replaced.
    /// </exception>
    public void Check(ImmutableArray<ImportedFile> files, bool mayReplace)
    {
        if (Path.GetFileName(Path.GetDirectoryName(_path)) != "questions")
        {
            throw new IOException(
                $"\"{_path}\" isn't a subject's folder. Specify one such as content/questions/replication.");
        }

        if (!mayReplace && files.FirstOrDefault(file => File.Exists(GetTarget(GetName(file)))) is { } existing)
        {
            throw new IOException(
                $"{GetPath(SubjectSlug, existing)} already exists. Replace it with --replace. Nothing was written.");
        }
    }

    /// <summary>Writes questions and their pictures, all of them or none.</summary>
    /// <exception cref="IOException">A file couldn't be written.</exception>
    public void Write(Import import)
    {
        // Stage the files on the same volume, so that each move is atomic.
        Directory.CreateDirectory(_path);
        var scratch = Directory.CreateDirectory(Path.Combine(Content, $".import-{Guid.NewGuid():N}"));
        try
        {
            foreach (var file in import.Files)
            {
                File.WriteAllText(Path.Combine(scratch.FullName, GetName(file)), file.Text);
            }

            foreach (var (name, bytes) in import.Pictures)
            {
                File.WriteAllBytes(Path.Combine(scratch.FullName, name), bytes.Span);
            }

            Move([.. import.Files.Select(GetName), .. import.Pictures.Keys], scratch.FullName);
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    /// <summary>Returns the lint errors in the given files.</summary>
    public IEnumerable<Fault> Lint(ImmutableArray<ImportedFile> files)
    {
        var paths = files.Select(file => GetPath(SubjectSlug, file)).ToHashSet(StringComparer.Ordinal);
        return QuestionBank.Load(Content).Faults.Where(fault => paths.Contains(fault.File));
    }

    private static string GetName(ImportedFile file) => $"{file.Name}.md";

    private string GetTarget(string name) => Path.Combine(_path, name);

    // Rolls back the completed moves if one fails.
    private void Move(ImmutableArray<string> names, string scratch)
    {
        var undo = new Stack<Action>();
        try
        {
            foreach (var name in names)
            {
                var target = GetTarget(name);
                var backup = Path.Combine(scratch, $"{name}.old");
                if (File.Exists(target))
                {
                    File.Move(target, backup);
                    undo.Push(() => File.Move(backup, target));
                }

                File.Move(Path.Combine(scratch, name), target);
                undo.Push(() => File.Delete(target));
            }
        }
        catch
        {
            while (undo.TryPop(out var step))
            {
                step();
            }

            throw;
        }
    }
}
