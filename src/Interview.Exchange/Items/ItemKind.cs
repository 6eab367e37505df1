namespace Interview.Exchange.Items;

/// <summary>The bank's names for the question kinds that other programs also support.</summary>
public static class ItemKind
{
    internal const string SingleChoice = "single-choice";
    internal const string MultipleChoice = "multiple-choice";
    internal const string TrueFalse = "true-false";
    internal const string Numeric = "numeric";
    internal const string Order = "order";
    internal const string Match = "match";
    public const string Cloze = "cloze";
    internal const string Open = "open";

    /// <summary>A coding exercise. It needs the judge, so only the bank's own format supports it.</summary>
    internal const string Code = "code";

    /// <summary>Determines whether a kind is supported only by the bank, as simulator-graded drills are.</summary>
    internal static bool IsDrill(string kind) => kind is
        not (SingleChoice or MultipleChoice or TrueFalse or Numeric or Order or Match or Cloze or Open);
}
