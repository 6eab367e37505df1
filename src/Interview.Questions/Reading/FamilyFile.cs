using Interview.Questions.Families;

namespace Interview.Questions.Reading;

/// <summary>Reads the file of a question family.</summary>
internal static class FamilyFile
{
    /// <summary>Returns the representative variant for seed 0, or errors if no combination is valid.</summary>
    /// <param name="id">The ID derived from the file's path.</param>
    /// <param name="keys">Its front matter.</param>
    /// <param name="read">Reads the file once its values are filled in.</param>
    public static ReadQuestion Read(string id, BankFile file, YamlMap keys, Func<BankFile, ReadQuestion> read)
    {
        // Unknown keys are reported when a variant is parsed.
        var fields = new Fields(keys, file.Faults, keys.Entries.Select(entry => entry.Key));
        var texts = FamilyReader.Read(file.Text, fields, file.Faults);
        var formulaFaults = file.Faults.CreateEmpty();
        VariantText.CheckFormulas(file.Text, formulaFaults);
        file.Faults.Add(formulaFaults);
        if (texts.IsEmpty || !formulaFaults.IsEmpty)
        {
            return ReadQuestion.Nothing(id, file);
        }

        var hash = QuestionReader.ComputeHash(file.Text);
        var family = new Family(fields.LineOf(FamilyReader.Vary), texts, text => ReadVariant(text).Question);
        foreach (var text in family.InOrder(seed: 0))
        {
            var variant = ReadVariant(text);
            if (variant.Question is { } question)
            {
                return variant with { File = file, Question = question with { Family = family } };
            }
        }

        // No variant is valid, so report the errors of the first one.
        var first = ReadVariant(texts[0]);
        file.Faults.Add(first.File.Faults);
        return first with { File = file };

        ReadQuestion ReadVariant(VariantText text)
        {
            var faults = file.Faults.CreateEmpty();
            var filled = read(new BankFile(file.Path, text.Fill(faults), faults));
            if (filled.Question is null)
            {
                return filled;
            }

            return filled with { Question = filled.Question with { Source = file.Text, ContentHash = hash } };
        }
    }
}
