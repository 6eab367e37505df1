using System.Collections.Immutable;
using System.Text;
using Interview.Exchange.Fixing;
using Interview.Exchange.Items;
using Interview.Exchange.OwnMarkdown;
using Interview.Questions;

namespace Interview.Exchange;

/// <summary>A question file produced by an import.</summary>
/// <param name="Name">The file name without its extension.</param>
/// <param name="Text">The file's Markdown source.</param>
public sealed record ImportedFile(string Name, string Text)
{
    // UTF-8 halves the memory that a large import takes.
    private readonly byte[] _text = Encoding.UTF8.GetBytes(Text);

    /// <summary>The file's Markdown source.</summary>
    public string Text
    {
        get => Encoding.UTF8.GetString(_text);
        init => _text = Encoding.UTF8.GetBytes(value);
    }

    /// <summary>The line or row of the imported file where the question starts.</summary>
    public int Line { get; init; } = 1;

    /// <summary>Its file's path in a question set's folder, or null if it isn't from one.</summary>
    public string? PathInSet { get; init; }

    /// <summary>Why the question should be held back. It's empty if nothing is in doubt.</summary>
    public ImmutableArray<Doubt> Doubts { get; init; } = [];

    /// <summary>
    /// The question for a preview to correct. It's null for the bank's own files, and without a preview.
    /// </summary>
    public FixableQuestion? Fixable { get; init; }

    /// <summary>Converts a family's variant to a standalone question with fixed numbers.</summary>
    /// <param name="variant">The question as it was drawn.</param>
    public static ImportedFile OfVariant(Question variant) => new(
        variant.Id[(variant.Id.LastIndexOf('/') + 1)..],
        BankText.Write(BankItem.FromQuestion(variant), variant.Id, new ImportDefaults()));

    /// <summary>Returns the question with a new ID and a matching file name.</summary>
    /// <param name="id">The subject and the name, such as <c>replication/quorum-overlap</c>.</param>
    public ImportedFile WithId(string id)
    {
        var renamed = new ImportedFile(id[(id.LastIndexOf('/') + 1)..], MarkdownFormat.Rename(Text, id));
        return renamed == this ? this : renamed;
    }

    /// <inheritdoc/>
    public bool Equals(ImportedFile? other) =>
        other is not null && Name == other.Name && _text.AsSpan().SequenceEqual(other._text);

    /// <inheritdoc/>
    public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(Name);

    /// <summary>Changes the text, and the corrections that it offers.</summary>
    internal ImportedFile Edit(Func<string, string> change) => this with
    {
        Text = change(Text),
        Fixable = Fixable?.Edit(change),
    };
}
