using Interview.Playback.Narrators;
using Interview.Playback.Runs;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Reading;

namespace Interview.Playback.Widgets;

/// <summary>Reads and checks the slots that a figure's link fills, as in <c>hot-key?slot.item=video</c>.</summary>
public static class FigureSlots
{
    private const int MaxLength = 60;

    /// <summary>Reduces an untrusted query to its valid slots. It starts with "?" unless it's empty.</summary>
    public static string Filter(string? query) => UrlQuery.Append(
        "",
        from slot in Parse(query)
        where IsValid(slot.Value)
        select new KeyValuePair<string, string?>(ScenarioLink.SlotPrefix + slot.Key, slot.Value));

    public static IReadOnlyDictionary<string, string> Parse(string? query) => UrlQuery.Parse(query)
        .Where(values => ScenarioLink.IsSlot(values.Key))
        .ToDictionary(values => values.Key[ScenarioLink.SlotPrefix.Length..], Enumerable.First, StringComparer.Ordinal);

    public static IEnumerable<Fault> FindFaults(QuestionBank bank) =>
        from document in bank.DocumentLinks
        from link in document.Links
        where link.Address.StartsWith(ScenarioLink.Folder, StringComparison.Ordinal)
        from fault in FindFaults(document.Path, link.Line, link.Address[ScenarioLink.Folder.Length..])
        select fault;

    private static IEnumerable<Fault> FindFaults(string path, int line, string link)
    {
        var slots = Parse(link.Split('?', 2)[^1]);
        var known = slots.Count == 0 ? [] : ScenarioSlots.ListAll([ScenarioLink.WithoutSlots(link)]);
        var unknown = ScenarioSlots.FindUnknown(path, line, slots.Keys, known);
        var invalid = slots.Where(slot => !IsValid(slot.Value)).Select(slot => new Fault(
            path, line, $"The slot \"{slot.Key}\" isn't valid.", $"Use plain words, up to {MaxLength} characters."));
        return unknown.Concat(invalid);
    }

    private static bool IsValid(string value) => value.Length <= MaxLength && SlotReader.IsValid(value);
}
