using Interview.Judge;
using Interview.Web.Simulations.Playground;

namespace Interview.Web.Library.Code.Playground;

/// <summary>Reads an uploaded file of code.</summary>
internal static class UploadedCode
{
    /// <summary>UTF-32 uses four bytes per character.</summary>
    private const int MaxBytes = 4 * CodeJudge.MaxBytes;

    /// <summary>Reads an uploaded file, and returns either its code or an error message.</summary>
    public static async Task<(string? Code, string? Problem)> Read(IFormFile file, CancellationToken cancel)
    {
        if (file.Length == 0)
        {
            return (null, "That file is empty.");
        }

        if (file.Length > MaxBytes)
        {
            return (null, "That file is too large. We read up to 20,480 characters.");
        }

        return await UploadedTextReader.Read(file, cancel);
    }
}
