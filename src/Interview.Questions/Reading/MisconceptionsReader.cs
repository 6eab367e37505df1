using System.Collections.Immutable;
using Interview.Questions.Rendering;

namespace Interview.Questions.Reading;

/// <summary>Reads <c>misconceptions.yaml</c>, which lists names and corrections by subject.</summary>
internal static class MisconceptionsReader
{
    /// <summary>Returns the valid misconceptions, in file order.</summary>
    public static ImmutableArray<Misconception> Read(BankFile file)
    {
        var root = YamlReader.ReadFile(file);
        if (root is null)
        {
            return [];
        }

        var found = new Dictionary<string, Misconception>(StringComparer.OrdinalIgnoreCase);
        var subjects = new Fields(root, file.Faults, root.Entries.Select(subject => subject.Key));
        foreach (var subject in root.Entries)
        {
            foreach (var entry in subjects.Map(subject.Key)?.Entries ?? [])
            {
                var misconception = ReadMisconception(entry, subject.Key, file.Faults);
                if (misconception is null)
                {
                    continue;
                }

                if (!found.TryAdd(entry.Key, misconception))
                {
                    file.Faults.Add(
                        entry.Line, $"The misconception \"{entry.Key}\" appears twice.", "Keep one of the two.");
                }
            }
        }

        return [.. found.Values.OrderBy(misconception => misconception.Line)];
    }

    private static Misconception? ReadMisconception(YamlEntry entry, string subject, FaultList faults)
    {
        var name = entry.Key;
        if (entry.Value is not YamlText { Value.Length: > 0 } repair)
        {
            faults.Add(entry.Line, $"\"{name}\" has no explanation.", "Write what is true instead.");
            return null;
        }

        if (name.AsSpan().ContainsAny('.', ':') || !char.IsUpper(name[0]))
        {
            faults.Add(
                entry.Line,
                $"\"{name}\" isn't a valid name.",
                "Begin with a capital letter, and don't use periods or colons.");
            return null;
        }

        var text = MarkdownBody.Parse(repair.Value, linesBefore: repair.Line - 1, MarkdownBody.WithinPage);
        faults.Add(text.Faults);
        return new Misconception(name, subject, text.RenderInline(text.Blocks)) { Line = entry.Line };
    }
}
