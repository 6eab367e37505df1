using System.Text.RegularExpressions;
using Interview.Questions.Rendering;

namespace Interview.Questions.Reading;

/// <summary>The text of a file of the bank.</summary>
/// <param name="Path">The path relative to the content folder, with forward slashes.</param>
/// <param name="Text">The text with line feeds, without a byte order mark; empty if it could not be read.</param>
/// <param name="Faults">The errors found in the file.</param>
public sealed partial record BankFile(string Path, string Text, FaultList Faults)
{
    private const char ByteOrderMark = '\uFEFF';
    private const char NonbreakingSpace = '\u00A0';

    /// <summary>Whether the file has no errors so far, so that its text can be parsed.</summary>
    public bool IsReadable => Faults.IsEmpty;

    /// <summary>Reads a file, and records an error if it's too large, not UTF-8, or inaccessible.</summary>
    public static BankFile Read(string folder, string path)
    {
        var faults = new FaultList(path);
        try
        {
            using var stream = File.OpenRead(System.IO.Path.Combine(folder, path));
            var maxLength = IsRegister(path) ? TextLimits.MaxRegister : TextLimits.MaxLength;
            if (stream.Length > maxLength)
            {
                faults.Add(1, $"The file is larger than {maxLength / 1024} KB.", "Split it.");
                return new BankFile(path, "", faults);
            }

            var bytes = new byte[stream.Length];
            stream.ReadExactly(bytes);
            return new BankFile(path, Normalize(TextFile.Decode(bytes)), faults);
        }
        catch (TextEncodingException e)
        {
            faults.Add(e.Line, TextEncodingException.Cause, e.Advice);
            return new BankFile(path, "", faults);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            faults.Add(1, "The file cannot be opened.", "Check that it exists and that the app can read it.");
            return new BankFile(path, "", faults);
        }
    }

    /// <summary>Creates a file from text in memory, without the bank's completeness requirements.</summary>
    public static BankFile FromText(string path, string text) =>
        new(path, Normalize(text), new FaultList(path, isForBank: false));

    private static bool IsRegister(string path) => System.IO.Path.GetExtension(path) is ".yaml" or ".tsv";

    private static string Normalize(string text)
    {
        var normalized = text.TrimStart(ByteOrderMark).ReplaceLineEndings("\n");
        if (!normalized.Contains(NonbreakingSpace, StringComparison.Ordinal))
        {
            return normalized;
        }

        return LineStartRegex().Replace(normalized, start => start.Value.Replace(NonbreakingSpace, ' '));
    }

    // Some keyboards type a nonbreaking space while a modifier is held, which breaks headings and lists.
    [GeneratedRegex(
        @"^[ \t]*[-#*+>][-#*+>\[\]xX \t\u00A0]*", RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex LineStartRegex();
}
