namespace Interview.Exchange.Items;

/// <summary>The bank's names for the question kinds that other programs also support.</summary>
internal static class ItemKind
{
    public const string SingleChoice = "single-choice";
    public const string MultipleChoice = "multiple-choice";
    public const string TrueFalse = "true-false";
    public const string Numeric = "numeric";
    public const string Order = "order";
    public const string Match = "match";
    public const string Cloze = "cloze";
    public const string Open = "open";

    /// <summary>A coding exercise. It needs the judge, so only the bank's own format supports it.</summary>
    public const string Code = "code";

    /// <summary>Determines whether a kind is supported only by the bank, as simulator-graded drills are.</summary>
    public static bool IsDrill(string kind) => kind is
        not (SingleChoice or MultipleChoice or TrueFalse or Numeric or Order or Match or Cloze or Open);
}
