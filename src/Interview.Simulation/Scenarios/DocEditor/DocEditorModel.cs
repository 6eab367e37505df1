using Interview.Simulation.DataTypes;

namespace Interview.Simulation.Scenarios.DocEditor;

/// <summary>Two concurrent edits to "abcdef": A inserts an X, and B deletes a character.</summary>
public sealed class DocEditorModel
{
    public const string Base = "abcdef";

    private const char Inserted = 'X';
    private const int SiteA = 1;

    public DocEditorModel(Settings settings)
    {
        Mode = settings.Text(DocEditorScenario.Mode);
        InsertAt = settings.Whole(DocEditorScenario.InsertAt);
        DeleteAt = settings.Whole(DocEditorScenario.DeleteAt);
        IsALast = string.Equals(settings.Text(DocEditorScenario.Last), "a", StringComparison.Ordinal);
        EditOfA = TextEdit.Insert(InsertAt, Inserted, SiteA);
        EditOfB = TextEdit.Delete(DeleteAt);
        (TextOfA, TextOfB) = Mode switch
        {
            DocEditorScenario.LastSave => Both(IsALast ? DraftOfA : DraftOfB),
            DocEditorScenario.VersionCheck => Both(IsALast ? DraftOfB : DraftOfA),
            DocEditorScenario.Untransformed => (Untransformed, IsPastEnd ? DraftOfB : EditOfA.ApplyTo(DraftOfB)),
            DocEditorScenario.Transformed => (
                EditOfB.After(EditOfA).ApplyTo(DraftOfA),
                EditOfA.After(EditOfB).ApplyTo(DraftOfB)),
            _ => Merged(),
        };
    }

    public string Mode { get; }

    public int InsertAt { get; }

    public int DeleteAt { get; }

    public bool IsALast { get; }

    public TextEdit EditOfA { get; }

    public TextEdit EditOfB { get; }

    public string TextOfA { get; }

    public string TextOfB { get; }

    /// <summary>A's text before it receives B's edit.</summary>
    public string DraftOfA => EditOfA.ApplyTo(Base);

    public string DraftOfB => EditOfB.ApplyTo(Base);

    public bool AreEqual => string.Equals(TextOfA, TextOfB, StringComparison.Ordinal);

    public string Untransformed => EditOfB.ApplyTo(DraftOfA);

    /// <summary>
    /// Whether A's index, as it was sent, is past the end of B's text, so that B cannot make the insertion.
    /// </summary>
    public bool IsPastEnd => Mode == DocEditorScenario.Untransformed && InsertAt > DraftOfB.Length;

    public int ShiftedIndex => EditOfB.After(EditOfA).Index;

    public string Intended => DraftOfA.Replace(Base.Substring(DeleteAt, 1), string.Empty, StringComparison.Ordinal);

    public int Refused => IsChecked ? 1 : 0;

    public bool IsChecked => string.Equals(Mode, DocEditorScenario.VersionCheck, StringComparison.Ordinal);

    /// <summary>Whether authors save the whole document instead of exchanging edits.</summary>
    public bool IsSaved => IsChecked || string.Equals(Mode, DocEditorScenario.LastSave, StringComparison.Ordinal);

    /// <summary>How many of the two edits are in both authors' texts.</summary>
    public int Kept => (InsertionIsKept, DeletionIsKept) switch
    {
        (true, true) => 2,
        (false, false) => 0,
        _ => 1,
    };

    public bool InsertionIsKept => HasInsertion(TextOfA) && HasInsertion(TextOfB);

    public bool DeletionIsKept => HasDeletion(TextOfA) && HasDeletion(TextOfB);

    public string RuleOfA => Rule("A applied its own insertion, and then B's deletion");

    public string RuleOfB => IsPastEnd
        ? $"B applied its own deletion, and its text ends before index {InsertAt}, where A's insertion belongs"
        : Rule("B applied its own deletion, and then A's insertion");

    private string Rule(string exchange) => Mode switch
    {
        DocEditorScenario.LastSave => $"The whole text from {(IsALast ? "A" : "B")} was saved last",
        DocEditorScenario.VersionCheck =>
            $"The whole text from {(IsALast ? "B" : "A")} was saved first, and the other was rejected",
        DocEditorScenario.Untransformed => $"{exchange} at its original index",
        DocEditorScenario.Transformed => $"{exchange} at the index shifted by the first edit",
        _ => "The union of all insertions and deletions, character by character",
    };

    private (string A, string B) Merged()
    {
        var start = RgaText.Of(replica: 0, Base);
        var ofA = start.Insert(SiteA, InsertAt, Inserted);
        var ofB = start.Delete(DeleteAt);
        return (ofA.Merge(ofB).Text, ofB.Merge(ofA).Text);
    }

    /// <summary>
    /// Determines whether the X is at the position that A intended, relative to the other characters.
    /// </summary>
    private bool HasInsertion(string text)
    {
        var index = text.IndexOf(Inserted, StringComparison.Ordinal);
        return index >= 0
            && ContainsAll(Base[..InsertAt], text[..index])
            && ContainsAll(Base[InsertAt..], text[(index + 1)..]);
    }

    private static bool ContainsAll(string text, string characters) =>
        characters.All(character => text.Contains(character, StringComparison.Ordinal));

    /// <summary>Determines whether exactly the character that B meant to delete is missing.</summary>
    private bool HasDeletion(string text) => Base
        .Where(character => !text.Contains(character, StringComparison.Ordinal))
        .SequenceEqual([Base[DeleteAt]]);

    private static (string A, string B) Both(string text) => (text, text);
}
