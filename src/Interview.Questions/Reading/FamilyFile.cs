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
        var unreadable = file.Faults.CreateEmpty();
        VariantText.CheckFormulas(file.Text, unreadable);
        file.Faults.Add(unreadable);
        if (texts.IsEmpty || !unreadable.IsEmpty)
        {
            return ReadQuestion.Nothing(id, file);
        }

        var hash = QuestionReader.ComputeHash(file.Text);
        var family = new Family(fields.LineOf(FamilyReader.Vary), texts, text => Filled(text).Question);
        foreach (var drawn in family.InOrder(seed: 0).Select(Filled))
        {
            if (drawn.Question is { } question)
            {
                return drawn with { File = file, Question = question with { Family = family } };
            }
        }

        var first = Filled(texts[0]);
        file.Faults.Add(first.File.Faults);
        return first with { File = file };

        ReadQuestion Filled(VariantText text)
        {
            var faults = file.Faults.CreateEmpty();
            var filled = read(new BankFile(file.Path, text.Fill(faults), faults));
            return filled with
            {
                Question = filled.Question is { } variant
                    ? variant with { Source = file.Text, ContentHash = hash }
                    : null,
            };
        }
    }
}
