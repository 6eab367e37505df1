using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.DocEditor;

/// <summary>A scenario that shows what happens to two concurrent edits to the same document revision.</summary>
internal sealed class DocEditorScenario : IPlayableScenario
{
    internal const string Mode = "mode";
    internal const string InsertAt = "insert-at";
    internal const string DeleteAt = "delete-at";
    internal const string Last = "last";

    internal const string LastSave = "last-save";
    internal const string VersionCheck = "version-check";
    internal const string Untransformed = "untransformed";
    internal const string Transformed = "ot";
    internal const string Crdt = "crdt";

    /// <inheritdoc/>
    public string Id => "doc-editor";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "Two people edit the same document. Do both edits survive?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Mode, "How edits are combined",
            "The last full save wins; a save is rejected if the text has changed since it was loaded; edits are "
            + "applied at their original index; their index is transformed first; or every character has an ID (a "
            + "sequence CRDT).",
            [LastSave, VersionCheck, Untransformed, Transformed, Crdt]),
        new WholeNumber(
            InsertAt, "A inserts X at", "How many characters of abcdef come before A's X.", "characters",
            0, 6, 1),
        new WholeNumber(
            DeleteAt, "B deletes index", "Which character of abcdef B deletes, counted from 0.", string.Empty,
            0, 5, 4),
        new OneOf(Last, "Who saves last", "This only matters when the whole text is saved.", ["a", "b"]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("no-edit-vanishes", "Every edit has its intended effect, or its author is told that it was rejected."),
        new("replicas-equal", "Both authors see the same text in the end."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Check the version at every save",
            "The second save is based on a stale revision, so it's rejected with an error. The author then has to "
            + "redo the edit on the new text.",
            "mode=version-check"),
        new(
            "Transform the index (OT)",
            "An edit's index is shifted to account for earlier edits, so it hits the intended character. The usual "
            + "rules work for two edits in either order, but not for every order of three, so a server has to put all "
            + "edits in one order.",
            "mode=ot"),
        new(
            "Give every character an ID (sequence CRDT)",
            "An edit names its neighbor or its character instead of an index, and merging is a union, so no server is "
            + "needed. In exchange, every character needs an ID, and deleted ones stay as tombstones.",
            "mode=crdt"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("text", "Text", "The stored text, or A's text if the two exchange edits.", string.Empty),
        new("text-b", "B's text", "The text that B sees in the end.", string.Empty),
        new("intended", "Intended text", "The text in which both edits do what they were meant to.", string.Empty),
        new(
            "untransformed", "Untransformed text",
            "A's text if B's deletion is applied at its original index.", string.Empty),
        new("shifted-index", "Shifted index", "The index of B's character in the text that has A's X.", string.Empty),
        new("kept", "Edits kept", "How many of the two edits have their intended effect on both sides.", "edits"),
        new("refused", "Edits rejected", "How many authors are told that their edit was not accepted.", "edits"),
        new("equal", "Same text", "Whether both authors see the same text.", string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("Which text is stored, or seen by A, after both edits?", "text", []),
        new(
            "B's deletion is applied to A's text at the index that B chose, without transformation. What's the result?",
            "untransformed",
            []),
        new("Do both authors see the same text in the end?", "equal", ["yes", "no"]),
        new("At which index is B's character once A's X is in the text?", "shifted-index", []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new EditSystem(settings).ToModel();

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new DocEditorModel(settings);
        return new RunBuilder(this, settings, seed)
            .Fact("text", new WordValue(model.TextOfA), new FormulaStep(model.RuleOfA, model.TextOfA))
            .Fact("text-b", new WordValue(model.TextOfB), new FormulaStep(model.RuleOfB, model.TextOfB))
            .Fact("intended", new WordValue(model.Intended), new FormulaStep(
                "X before the character that A chose, and without the character that B chose", model.Intended))
            .Fact("untransformed", new WordValue(model.Untransformed), new FormulaStep(
                $"Index {model.DeleteAt} of A's {model.DraftOfA} is deleted", model.Untransformed))
            .Fact("shifted-index", new WholeValue(model.ShiftedIndex), new FormulaStep(
                "An insertion at or before the index shifts it by one",
                $"{model.DeleteAt} + {model.ShiftedIndex - model.DeleteAt} = {model.ShiftedIndex}"))
            .Fact("kept", new WholeValue(model.Kept), new FormulaStep(
                "Edits found in both texts, in their intended position", $"{model.Kept} of 2"))
            .Fact("refused", new WholeValue(model.Refused), new FormulaStep("Saves rejected", $"{model.Refused} of 2"))
            .Fact("equal", new YesNoValue(model.AreEqual), new FormulaStep(
                "The texts of A and B", $"{model.TextOfA} {(model.AreEqual ? "=" : "!=")} {model.TextOfB}"))
            .Verdict("no-edit-vanishes", model.Kept + model.Refused == 2, Explain(model))
            .Verdict("replicas-equal", model.AreEqual, $"A sees {model.TextOfA}, and B sees {model.TextOfB}.")
            .Build(DocEditorTrace.Build(model));
    }

    private static string Explain(DocEditorModel model) =>
        $"{model.Kept} of 2 edits {(model.Kept == 1 ? "is" : "are")} kept and {model.Refused} rejected; "
        + $"{model.Intended} was intended, A sees {model.TextOfA} and B sees {model.TextOfB}.";
}
