using System.Collections.Immutable;

namespace Interview.Questions.Reading;

/// <summary>Reads <c>glossary.yaml</c>.</summary>
internal static class GlossaryReader
{
    /// <summary>Returns the valid terms, sorted by name.</summary>
    public static ImmutableArray<GlossaryTerm> Read(BankFile file, Registers registers)
    {
        var root = YamlReader.ReadFile(file);
        if (root is null)
        {
            return [];
        }

        var terms = new List<GlossaryTerm>();
        var forms = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        foreach (var entry in root.Entries)
        {
            if (entry.Value is not YamlMap map)
            {
                file.Faults.Add(
                    entry.Line, $"The term \"{entry.Key}\" has no keys.", "Write says and topic below it.");
                continue;
            }

            var term = ReadTerm(entry.Key, map, registers, file.Faults);
            terms.Add(term);
            foreach (var form in term.Also.Prepend(term.Name))
            {
                if (!forms.Add(form))
                {
                    file.Faults.Add(entry.Line, $"The term \"{form}\" appears twice.", "Keep one of the two.");
                }
            }
        }

        return
        [
            .. terms.Where(term => term is { Says.Length: > 0, Topic.Length: > 0 })
                .OrderBy(term => term.Name, StringComparer.OrdinalIgnoreCase),
        ];
    }

    private static GlossaryTerm ReadTerm(string name, YamlMap map, Registers registers, FaultList faults)
    {
        var fields = new Fields(map, faults, ["says", "topic", "also", "only"]);
        return new GlossaryTerm(
            name,
            fields.Text("says"),
            registers.Topic(fields.Text("topic"), fields.LineOf("topic"), faults),
            [.. fields.Texts("also").Select(form => form.Value)])
        {
            Only = [.. fields.Texts("only").Select(scope => ReadScope(scope, registers, faults))],
        };
    }

    /// <summary>Reads the slug of a subject or a topic. Anything else is reported as an unknown topic.</summary>
    private static string ReadScope(YamlText scope, Registers registers, FaultList faults)
    {
        var isKnown = registers.Topics.Any(topic => GlossaryTerm.IsInScope(topic.Slug, scope.Value));
        return isKnown ? scope.Value : registers.Topic(scope.Value, scope.Line, faults);
    }
}
