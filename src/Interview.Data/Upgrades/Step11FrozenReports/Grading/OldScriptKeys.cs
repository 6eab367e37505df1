using System.Collections.Immutable;
using Interview.Questions.Mocks;
using Interview.Questions.Reading;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>The keys of a stored script that <see cref="ScriptReader"/> doesn't read.</summary>
internal sealed class OldScriptKeys
{
    private readonly MockInterview _mock;
    private readonly BankFile _file;
    private readonly Fields _script;

    public OldScriptKeys(MockInterview mock, string snapshot)
    {
        _mock = mock;
        _file = BankFile.FromText(MockSource.ScriptPath(mock.Slug), MockSource.Deserialize(snapshot).Script);
        _script = ToFields(YamlReader.ReadFile(_file) ?? new YamlMap(Line: 1, Entries: []));
    }

    /// <summary>A point's <c>unheard</c> or <c>open</c>, which word a miss.</summary>
    public string? FindText(RubricPoint point, string key) =>
        ListEntries("points", "point", point.Text).LastOrDefault()?.OptionalText(key);

    /// <summary>A red flag's <c>heard</c>, which raises it, or its <c>unless</c>, which retracts it.</summary>
    public Phrases GetFlagPhrases(int flag, string key) => ReadPhrases(ToFields(_script.Maps("flags")[flag]), key);

    /// <summary>A drill's fixes from data format 3, which have phrases instead of a text and an outcome.</summary>
    public ImmutableArray<LegacyFix> ListFixes(int drill)
    {
        var prompt = _mock.Stages[^1].Prompts[drill];
        var fixes = ListEntries("curveballs", "curveball", prompt.Question).FirstOrDefault()?.Maps("fixes") ?? [];
        return
        [
            .. from fix in fixes.Select(ToFields)
               where !fix.Has("fix") && !fix.Has("outcome")
               select new LegacyFix(ReadPhrases(fix, "heard"), HasRun: prompt.Run is not null && fix.Has("settings")),
        ];
    }

    private static Phrases ReadPhrases(Fields fields, string key) => new(CommonIntents.ReadValues(fields, key));

    /// <summary>Lists the entries that quote a text of the mock, ignoring case and punctuation.</summary>
    private IEnumerable<Fields> ListEntries(string list, string key, string text) =>
        from entry in _script.Maps(list).Select(ToFields)
        where Stems.SplitWords(entry.Text(key)).SequenceEqual(Stems.SplitWords(text), StringComparer.Ordinal)
        select entry;

    private Fields ToFields(YamlMap map) => new(map, _file.Faults, known: map.Entries.Select(entry => entry.Key));
}

/// <summary>A drill's fix that was recognized in what the candidate said.</summary>
/// <param name="Heard">The phrases that state the fix.</param>
/// <param name="HasRun">Whether the simulator can run it.</param>
internal sealed record LegacyFix(Phrases Heard, bool HasRun);
