using System.Text.RegularExpressions;

namespace Interview.Exchange.Anki;

/// <summary>The fields that a note type's cards show (Anki manual, "Field Replacements").</summary>
internal sealed partial class AnkiCards
{
    private readonly HashSet<string> _frontFields;
    private readonly HashSet<string> _shownFields;
    private readonly HashSet<string> _referencedFields;

    private AnkiCards(IReadOnlyList<(string Front, string Back)> templates)
    {
        var all = templates.SelectMany(card => FieldRegex().Matches($"{card.Front}\n{card.Back}")).ToList();
        _referencedFields = Names(all);
        _shownFields = Names(all.Where(field => !field.Groups["switch"].Success));

        var firstFront = ScriptRegex().Replace(templates[0].Front, "");
        _frontFields = Names(FieldRegex().Matches(firstFront).Where(field =>
            !field.Groups["switch"].Success && !HiddenRegex().IsMatch(field.Groups["filters"].Value)));
    }

    /// <summary>Reads the templates of the cards; null if there is none.</summary>
    public static AnkiCards? Of(IReadOnlyList<(string Front, string Back)> templates) =>
        templates.Count > 0 ? new AnkiCards(templates) : null;

    /// <summary>Returns the front of a note's first card, and the other fields that any card shows.</summary>
    /// <param name="fields">The fields of the note as HTML, with their names.</param>
    /// <param name="lose">Receives a warning for each piece of skipped content.</param>
    public (string Front, IEnumerable<string> Back) Sides(
        IEnumerable<(string Name, string Html)> fields, Action<string> lose)
    {
        var all = fields.ToList();
        var unreferenced = all.Where(field => !_referencedFields.Contains(field.Name) && field.Html.Trim().Length > 0);
        foreach (var field in unreferenced)
        {
            lose($"The field \"{field.Name}\" isn't on any card and was skipped.");
        }

        // Some cards have their answer on the front, too, and hide it there.
        var shown = all.FindAll(field => _shownFields.Contains(field.Name));
        var asked = shown.FindAll(field => _frontFields.Contains(field.Name));
        var hasBothSides = asked.Count > 0 && asked.Count < shown.Count;
        var front = hasBothSides ? asked : [.. shown.Take(1)];
        return (
            string.Concat(front.Select(field => $"<div>{field.Html}</div>")),
            shown.Except(front).Select(field => field.Html));
    }

    private static HashSet<string> Names(IEnumerable<Match> fields) =>
        fields.Select(field => field.Groups["name"].Value.Trim()).ToHashSet(StringComparer.Ordinal);

    [GeneratedRegex(
        @"\{\{\s*(?<switch>[#^/])?(?<filters>[^{}]*:)?(?<name>[^{}:]+)\}\}",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex FieldRegex();

    // A box to type the answer into, or a link that reveals a hint.
    [GeneratedRegex("(type|hint):", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex HiddenRegex();

    [GeneratedRegex("<script.*?</script>", RegexOptions.Singleline | RegexOptions.NonBacktracking)]
    private static partial Regex ScriptRegex();
}
