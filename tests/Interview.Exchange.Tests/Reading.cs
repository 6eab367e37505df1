using System.IO.Compression;
using System.Text;

namespace Interview.Exchange.Tests;

/// <summary>Imports test input in a given format.</summary>
internal static class Reading
{
    public static Import Of(string format, string text) => Of(format, Encoding.UTF8.GetBytes(text));

    public static Import Of(string format, byte[] bytes) =>
        Importing.Read(format, new MemoryStream(bytes), "replication", new ImportDefaults());

    /// <summary>Returns a file's only question, and asserts that the import was lossless.</summary>
    public static string Question(string format, string text)
    {
        var import = Of(format, text);
        Assert.Null(import.Problem);
        Assert.Empty(import.Notes);
        return Assert.Single(import.Files).Text;
    }

    public static byte[] Zip(params IEnumerable<(string Name, byte[] Bytes)> entries)
    {
        using var file = new MemoryStream();
        using (var archive = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (name, bytes) in entries)
            {
                using var entry = archive.CreateEntry(name).Open();
                entry.Write(bytes);
            }
        }

        return file.ToArray();
    }
}
