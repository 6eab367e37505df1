using Interview.Exchange.Items;
using Interview.Exchange.Limits;

namespace Interview.Exchange.Qti;

/// <summary>The files of a package by their paths.</summary>
internal sealed class QtiPackage(ImportedPictures pictures)
{
    /// <summary>The manifest's file name.</summary>
    public const string Manifest = "imsmanifest.xml";

    // Packages created on Windows assume case-insensitive paths.
    private readonly Dictionary<string, string> _paths = [with(StringComparer.OrdinalIgnoreCase)];
    private readonly Dictionary<string, byte[]> _files = [with(StringComparer.Ordinal)];
    private readonly HashSet<string> _used = [with(StringComparer.Ordinal)];
    private Func<string, string?>? _importPicture;

    /// <summary>The paths of the manifests: people zip a package with its folder, or several together.</summary>
    public IEnumerable<string> Manifests => _files.Keys
        .Where(path => $"/{path}".EndsWith($"/{Manifest}", StringComparison.OrdinalIgnoreCase));

    /// <summary>The bytes of a file whose path <see cref="Locate"/> gave.</summary>
    public byte[] this[string path] => _files[path];

    /// <summary>Creates an empty package, for reading a standalone item.</summary>
    public static QtiPackage Empty(ImportedPictures pictures) => new(pictures);

    /// <summary>Opens a zip file.</summary>
    public static QtiPackage Read(byte[] bytes, ImportedPictures pictures)
    {
        var package = new QtiPackage(pictures);
        foreach (var (name, file) in LimitedReader.ReadEntries(LimitedReader.AsStream(bytes)))
        {
            var path = CombinePaths("", name);
            package._files.TryAdd(path, file);
            package._paths.TryAdd(path, path);
        }

        return package;
    }

    /// <summary>The path of the file that an address leads to, or null if there is none.</summary>
    /// <param name="from">The path of the file that has the address.</param>
    /// <param name="address">The address; not every program encodes it.</param>
    public string? Locate(string from, string address) =>
        new[] { address, Uri.UnescapeDataString(address.Split('?')[0]) }
            .Select(written => CombinePaths(from, written))
            .Select(path => _files.ContainsKey(path) ? path : _paths.GetValueOrDefault(path))
            .FirstOrDefault(path => path is not null);

    /// <summary>Marks a file as used, and returns true if this is its first use.</summary>
    public bool Use(string path) => _used.Add(path);

    /// <summary>Whether a file was read or shown.</summary>
    public bool IsUsed(string path) => _used.Contains(path);

    /// <summary>Creates a function that imports images by URLs relative to the item or the package.</summary>
    /// <param name="item">The path of the item.</param>
    /// <param name="manifest">The path of the manifest that lists it.</param>
    public Func<string, string?> Pictures(string item, string manifest) => address =>
    {
        if (pictures.ImportEmbedded(address) is { } embedded)
        {
            return embedded;
        }

        var file = CanvasFiles.WithoutBase(address);
        var path = Locate(item, file) ?? Locate(manifest, file) ?? Locate(manifest, $"{CanvasFiles.Uploads}/{file}");
        if (path is null)
        {
            return null;
        }

        Use(path);
        _importPicture ??= pictures.CreateImporter(_files.GetValueOrDefault);
        return _importPicture(path);
    };

    private static string CombinePaths(string from, string address)
    {
        var parts = new List<string>(from.Split('/')[..^1]);
        foreach (var part in address.Split(['/', '\\'], StringSplitOptions.RemoveEmptyEntries))
        {
            if (part is not ("." or ".."))
            {
                parts.Add(part);
            }
            else if (part == ".." && parts.Count > 0)
            {
                parts.RemoveAt(parts.Count - 1);
            }
        }

        return string.Join('/', parts);
    }
}
