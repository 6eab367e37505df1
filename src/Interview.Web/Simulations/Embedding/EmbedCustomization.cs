using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Primitives;

namespace Interview.Web.Simulations.Embedding;

/// <summary>What the embedding page's author adds to a run: node names, a note, and the starting step.</summary>
internal sealed partial class EmbedCustomization
{
    public const string NameKey = "name.";
    public const int MaxNameLength = 16;
    public const int MaxNoteLength = 160;

    private readonly Dictionary<string, string> _replacements = [with(StringComparer.Ordinal)];
    private readonly List<string> _notices = [];

    /// <summary>Parses the customization. Invalid values are ignored and reported as notices.</summary>
    /// <param name="query">The frame's query parameters.</param>
    /// <param name="nodes">The run's node names.</param>
    public EmbedCustomization(IReadOnlyDictionary<string, StringValues> query, ImmutableArray<string> nodes)
    {
        Nodes = nodes;
        Step = GetNumber(query, "step");
        NoteStep = GetNumber(query, "note-step");
        Note = ReadNote(query);
        Names = ReadNames(query, nodes);
        foreach (var node in nodes)
        {
            _replacements[node] = Names.GetValueOrDefault(node, node);
        }

        // Sentences shorten "Worker A" to "A", so a name's final capital letter is replaced, too.
        foreach (var node in nodes.Where(node => node is [.., ' ', >= 'A' and <= 'Z']))
        {
            var letter = node[^1..];
            _replacements.TryAdd(letter, Names.GetValueOrDefault(node, letter));
        }
    }

    /// <summary>The names that can be replaced.</summary>
    public ImmutableArray<string> Nodes { get; }

    /// <summary>The custom name of each renamed node.</summary>
    public ImmutableSortedDictionary<string, string> Names { get; }

    /// <summary>The author's note. May be empty.</summary>
    public string Note { get; }

    /// <summary>The step that shows the note, or null for all steps.</summary>
    public int? NoteStep { get; }

    /// <summary>The step to wait at; null to open on the result.</summary>
    public int? Step { get; }

    public IEnumerable<string> Notices => _notices.Distinct(StringComparer.Ordinal);

    /// <summary>Applies the custom names. Null if there are none.</summary>
    public Func<string, string>? Renamer => Names.IsEmpty ? null : ApplyNames;

    private IEnumerable<string> WordsLongestFirst => _replacements.Keys.OrderByDescending(word => word.Length);

    private Regex NameRegex => field ??= new Regex(
        $@"(?<!\w)({string.Join('|', WordsLongestFirst.Select(Regex.Escape))})(?!\w)",
        RegexOptions.ExplicitCapture,
        Regex.InfiniteMatchTimeout);

    /// <summary>Reads the customization from a query that <see cref="ToQuery"/> wrote.</summary>
    public static EmbedCustomization FromQuery(IQueryCollection query) => new(
        query.ToDictionary(StringComparer.Ordinal),
        [
            .. query.Keys.Where(key => key.StartsWith(NameKey, StringComparison.Ordinal) && key != NameKey)
                .Select(key => key[NameKey.Length..]),
        ]);

    /// <summary>The names and the note, for links within the frame.</summary>
    public IEnumerable<KeyValuePair<string, string?>> ToQuery() =>
    [
        .. Nodes.Select(
            node => KeyValuePair.Create(NameKey + node, Names.IsEmpty ? null : Names.GetValueOrDefault(node, ""))),
        new("note", Note.Length == 0 ? null : Note),
        new("note-step", NoteStep?.ToString(CultureInfo.InvariantCulture)),
    ];

    public static bool IsKey(string key) =>
        key is "step" or "note" or "note-step" || key.StartsWith(NameKey, StringComparison.Ordinal);

    /// <summary>Substitutes the custom names into the text.</summary>
    public string ApplyNames(string text)
    {
        if (Names.IsEmpty)
        {
            return text;
        }

        return NameRegex.Replace(text, match => IsArticle(text, match) ? match.Value : _replacements[match.Value]);
    }

    private static bool IsArticle(string text, Match match) =>
        match.Value == "A" && ArticleRegex().IsMatch(text, match.Index);

    private static string GetValue(IReadOnlyDictionary<string, StringValues> query, string key) =>
        WhitespaceRegex().Replace(query.GetValueOrDefault(key).FirstOrDefault() ?? "", " ").Trim();

    private static int? GetNumber(IReadOnlyDictionary<string, StringValues> query, string key)
    {
        var text = GetValue(query, key);
        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
    }

    private string ReadNote(IReadOnlyDictionary<string, StringValues> query)
    {
        var note = GetValue(query, "note");
        if (note.Length > MaxNoteLength)
        {
            _notices.Add($"A sentence can have at most {MaxNoteLength} characters.");
            return "";
        }

        return note;
    }

    private ImmutableSortedDictionary<string, string> ReadNames(
        IReadOnlyDictionary<string, StringValues> query, ImmutableArray<string> nodes)
    {
        var names = new List<KeyValuePair<string, string>>();
        foreach (var node in nodes)
        {
            names.Add(KeyValuePair.Create(node, ReadName(query, node)));
        }

        if (names.DistinctBy(name => name.Value, StringComparer.Ordinal).Count() < names.Count)
        {
            _notices.Add("Two nodes can't have the same name.");
            names.Clear();
        }

        return names.Where(name => name.Key != name.Value).ToImmutableSortedDictionary(StringComparer.Ordinal);
    }

    private string ReadName(IReadOnlyDictionary<string, StringValues> query, string node)
    {
        var name = GetValue(query, NameKey + node);
        if (name.Length == 0)
        {
            return node;
        }

        if (name.Length > MaxNameLength)
        {
            _notices.Add($"A name can have at most {MaxNameLength} characters.");
            return node;
        }

        // Scenes treat a pipe character as the separator between alternative labels.
        return name.Replace('|', '¦');
    }

    [GeneratedRegex(@"[\s\p{Cc}]+", RegexOptions.None, matchTimeoutMilliseconds: -1)]
    private static partial Regex WhitespaceRegex();

    /// <summary>
    /// Matches "A" as an article ("A lease ends") but not as a node ("A wakes up"): it starts a sentence, and no verb
    /// follows.
    /// </summary>
    [GeneratedRegex(
        @"\G(?<=^|[.?!] |[|“])A (?!([a-z]*[a-rt-z]s|[a-z]+n['’]t|and|or|to|can|could|will|would|must|had|got|wrote|took"
        + @"|sent|still|now|then|never|already|also|only)\b)[a-z0-9$]",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: -1)]
    private static partial Regex ArticleRegex();
}
