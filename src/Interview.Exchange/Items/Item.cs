using System.Collections.Immutable;

namespace Interview.Exchange.Items;

/// <summary>A format-neutral question. Its text is normalized by the <c>Markdown</c> class.</summary>
internal sealed record Item
{
    /// <summary>The kind, such as <see cref="ItemKind.SingleChoice"/>; drills have others.</summary>
    public required string Kind { get; init; }

    /// <summary>The ID in the source file, such as <c>replication/quorum-overlap</c>. May be empty.</summary>
    public string Id { get; init; } = "";

    /// <summary>A short name, without Markdown; may be empty.</summary>
    public string Title { get; init; } = "";

    /// <summary>What is asked. A gap to fill is written <c>{{right|also right}}</c>.</summary>
    public string Prompt { get; init; } = "";

    /// <summary>The options, matching rows, steps, or numeric answers.</summary>
    public ImmutableArray<ItemPart> Parts { get; init; } = [];

    /// <summary>The text shown after answering. See <see cref="Sections"/>.</summary>
    public string Explanation { get; init; } = "";

    /// <summary>The tags, including the reserved ones in <see cref="Label"/>.</summary>
    public ImmutableArray<string> Tags { get; init; } = [];

    /// <summary>Whether it's a choice whose options must not be shuffled.</summary>
    public bool KeepsOrder => IsChoice && Tags.Contains(Label.KeepOrder, StringComparer.Ordinal);

    public bool IsChoice => Kind is ItemKind.SingleChoice or ItemKind.MultipleChoice;

    public bool RefersToPositions => IsChoice && OptionReferences.Any(
        Parts.Select(part => part.Text), [Prompt, Explanation, .. Parts.Select(part => part.Feedback)]);

    /// <summary>The unit of a number; may be empty.</summary>
    public string Unit { get; init; } = "";

    /// <summary>The maximum error allowed in a numeric answer.</summary>
    public decimal Tolerance { get; init; }

    /// <summary>The word list for cloze gaps, or empty if answers are typed.</summary>
    public ImmutableArray<string> Words { get; init; } = [];

    /// <summary>The ordering constraints, such as <c>1 &lt; 3</c>, or empty if only one order is correct.</summary>
    public ImmutableArray<string> Before { get; init; } = [];

    /// <summary>The plain-text header of a matching question's second column. May be empty.</summary>
    public string Asked { get; init; } = "";

    /// <summary>The files of the pictures that its texts show, by their addresses.</summary>
    public ImmutableDictionary<string, byte[]> Pictures { get; init; } = [];

    /// <summary>The text of the original bank file, or null if there is none.</summary>
    public string? File { get; init; }

    /// <summary>Its file's path in a question set's folder, or null if it isn't from one.</summary>
    public string? PathInSet { get; init; }

    /// <summary>Whether this is a variant of a question family.</summary>
    public bool IsVariant { get; init; }

    /// <summary>Whether a simulation shows or proves it.</summary>
    public bool IsSimulated { get; init; }

    /// <summary>The one-based line where the question starts in the imported file.</summary>
    public int Line { get; init; } = 1;

    /// <summary>Why its reader may have misread it.</summary>
    public ImmutableArray<Doubt> Doubts { get; init; } = [];

    public bool LacksKey => IsChoice && !Parts.Any(part => part.IsRight);
}

/// <summary>An option, matching row, step, or numeric answer.</summary>
/// <param name="Text">The text. Numeric answers use a decimal point.</param>
/// <param name="IsRight">Whether the part is correct. Always true for kinds without wrong parts.</param>
/// <param name="Feedback">The feedback for choosing or misplacing the part. May be empty.</param>
/// <param name="Partner">The correct match, in a matching question.</param>
internal sealed record ItemPart(string Text, bool IsRight = true, string Feedback = "", string Partner = "");
