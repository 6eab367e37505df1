using System.Collections.Immutable;
using Interview.Questions.Rendering;

namespace Interview.Questions.Reading;

/// <summary>Reads <c>misconceptions.yaml</c>, which lists names and corrections by module.</summary>
internal static class MisconceptionsReader
{
    /// <summary>Returns the valid misconceptions, in file order.</summary>
    public static ImmutableArray<Misconception> Read(BankFile file)
    {
        if (!file.IsReadable || YamlReader.Read(file.Text, linesBefore: 0, file.Faults) is not { } root)
        {
            return [];
        }

        var found = new Dictionary<string, Misconception>(StringComparer.OrdinalIgnoreCase);
        var modules = new Fields(root, file.Faults, root.Entries.Select(module => module.Key));
        foreach (var (module, entry) in root.Entries.SelectMany(
            module => (modules.Map(module.Key)?.Entries ?? []).Select(entry => (module.Key, entry))))
        {
            if (entry.Value is not YamlText { Value.Length: > 0 } repair)
            {
                file.Faults.Add(entry.Line, $"\"{entry.Key}\" has no explanation.", "Write what is true instead.");
            }
            else if (entry.Key.AsSpan().ContainsAny('.', ':') || !char.IsUpper(entry.Key[0]))
            {
                file.Faults.Add(
                    entry.Line, $"\"{entry.Key}\" isn't a valid name.",
                        "Begin with a capital letter, and don't use periods or colons.");
            }
            else if (!found.TryAdd(entry.Key, ReadMisconception(entry.Key, module, repair, entry.Line, file.Faults)))
            {
                file.Faults.Add(
                    entry.Line, $"The misconception \"{entry.Key}\" appears twice.", "Keep one of the two.");
            }
        }

        return [.. found.Values.OrderBy(misconception => misconception.Line)];
    }

    private static Misconception ReadMisconception(
        string name, string module, YamlText repair, int line, FaultList faults)
    {
        var text = MarkdownBody.Parse(repair.Value, repair.Line - 1, MarkdownBody.WithinPage);
        faults.Add(text.Faults);
        return new Misconception(name, module, text.RenderInline(text.Blocks)) { Line = line };
    }
}
