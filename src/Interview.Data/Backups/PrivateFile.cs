namespace Interview.Data.Backups;

/// <summary>Creates files and folders that only the app's user can read.</summary>
/// <remarks>
/// The database and its backups hold the keys that protect cookies, and emails hold private links. On Windows, they
/// inherit the folder's permissions.
/// </remarks>
public static class PrivateFile
{
    private const UnixFileMode OwnerModes = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    /// <summary>Creates an empty file with mode 600, replacing any existing one.</summary>
    public static void Create(string path)
    {
        File.Delete(path); // An existing file would keep its mode.
        CreateNew(path).Dispose();
    }

    /// <summary>Creates a file with mode 600, and opens it for writing.</summary>
    /// <exception cref="IOException">The file exists.</exception>
    public static FileStream CreateNew(string path)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        return File.Open(path, options);
    }

    /// <summary>Creates a folder with mode 700. An existing one keeps its mode, because others may use it.</summary>
    public static DirectoryInfo CreateFolder(string path) =>
        OperatingSystem.IsWindows() ? Directory.CreateDirectory(path) : Directory.CreateDirectory(path, OwnerModes);

    /// <summary>Takes away all access to a file from its group and from others, if the file exists.</summary>
    /// <exception cref="UnauthorizedAccessException">The file belongs to another user.</exception>
    internal static void Restrict(string path)
    {
        if (OperatingSystem.IsWindows() || !File.Exists(path))
        {
            return;
        }

        var mode = File.GetUnixFileMode(path);
        if ((mode & OwnerModes) != mode)
        {
            File.SetUnixFileMode(path, mode & OwnerModes);
        }
    }
}
