using Interview.Exchange;
using Interview.Exchange.Limits;
using Interview.Exchange.Spreadsheets;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>An uploaded file or pasted text.</summary>
/// <param name="Name">The file's name, or <see cref="PastedName"/>.</param>
/// <param name="Bytes">Its content.</param>
/// <param name="Team">The team that it's for, or null for a learner.</param>
internal sealed record ImportFile(string Name, byte[] Bytes, Guid? Team)
{
    public const string PastedName = "Pasted questions";

    // A text area with more is slow to type in.
    private const int MaxEditableBytes = 500_000;

    /// <summary>The member who uploaded a team's file.</summary>
    public Guid Member { get; init; }

    public SheetOptions SheetOptions { get; init; } = new();

    /// <summary>Returns the text to edit, or null if the file is binary or too large.</summary>
    public string? DecodeText()
    {
        var isTooLarge = Bytes.Length > MaxEditableBytes && Name != PastedName;
        if (isTooLarge || Bytes is [(byte)'P', (byte)'K', < (byte)'\t', ..])
        {
            return null;
        }

        try
        {
            return LimitedReader.ReadText(Bytes);
        }
        catch (UnreadableException)
        {
            return null;
        }
    }
}
