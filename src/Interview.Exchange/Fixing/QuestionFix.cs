namespace Interview.Exchange.Fixing;

/// <summary>A correction that someone makes to a question in the preview of an import.</summary>
/// <param name="Position">An option's index, or a sentence's <see cref="Prompts.Sentence.Start"/>.</param>
public sealed record QuestionFix(FixKind Kind, int Position = 0);

public enum FixKind
{
    /// <summary>The option is the only correct one.</summary>
    SetKey,

    /// <summary>The option joins the correct ones, or leaves them.</summary>
    ToggleKey,

    /// <summary>The sentence and the rest of the prompt move to the answer.</summary>
    MakeAnswer,

    /// <summary>The sentence and the answer before it move to the prompt.</summary>
    MakePrompt,

    /// <summary>The sentence starts a new question.</summary>
    Split,

    /// <summary>The options are the parts of a written question.</summary>
    MakeWritten,

    /// <summary>The only rubric point becomes one for each of its comma-separated parts.</summary>
    SplitRubric,
}
