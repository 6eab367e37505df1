using System.Collections.Immutable;
using Interview.Exchange.Items;
using Interview.Questions;

namespace Interview.Exchange;

/// <summary>Writes questions of the bank in the format of another program.</summary>
public static class Exporting
{
    /// <summary>Writes questions with their images.</summary>
    /// <param name="format">One of <see cref="ExchangeFormats.Names"/>.</param>
    /// <param name="questions">The questions. For a family, pass its representative variant.</param>
    /// <param name="output">The destination stream, which is left open.</param>
    /// <param name="picture">Gives the file of a picture by its address, or null if there is none.</param>
    /// <returns>The number of questions written, and the content that the format doesn't support.</returns>
    public static Export Write(
        string format, IEnumerable<Question> questions, Stream output, Func<string, byte[]?>? picture = null)
    {
        var target = ExchangeFormats.Find(format);
        var fitter = new FormatFitter(target.Capabilities);

        // Converting HTML back to Markdown takes most of an export's time.
        var items = questions.AsParallel().AsOrdered().Select(BankItem.FromQuestion).AsSequential()
            .Select(item => target.Capabilities.IsForThisBank ? item : OptionShuffle.Shuffle(item))
            .Select(item => item with { Pictures = LoadPictures(item, picture) })
            .Select(fitter.Fit)
            .OfType<Item>()
            .ToList();
        target.Write(items, output);
        return new Export(target.Title, items.Count, [.. fitter.Losses]);
    }

    private static ImmutableDictionary<string, byte[]> LoadPictures(Item item, Func<string, byte[]?>? picture)
    {
        var found =
            from address in PictureLinks.FindAll(item.File ?? "").Distinct(StringComparer.Ordinal)
            let bytes = picture?.Invoke(address)
            where bytes is not null
            select KeyValuePair.Create(address, bytes!);
        return found.ToImmutableDictionary(StringComparer.Ordinal);
    }
}

/// <summary>The result of an export.</summary>
/// <param name="Format">The format's display name.</param>
/// <param name="Written">How many questions were written.</param>
/// <param name="Losses">The content that the format doesn't support, in question order.</param>
public sealed record Export(string Format, int Written, ImmutableArray<Loss> Losses)
{
    /// <summary>The warnings: one per skipped question, and one per unsupported feature.</summary>
    public IEnumerable<string> Sentences
    {
        get
        {
            var skippedQuestions = Losses.Where(loss => loss.IsLeftOut)
                .Select(loss => $"{Format}: {loss.Question} {loss.What} and was skipped.");
            var lostFeatures = Losses.Where(loss => !loss.IsLeftOut)
                .GroupBy(loss => loss.What, loss => loss.Question, StringComparer.Ordinal)
                .Select(questions => DescribeLoss(questions.Key, [.. questions]));
            return skippedQuestions.Concat(lostFeatures);
        }
    }

    private string DescribeLoss(string what, ImmutableArray<string> questions) => questions is [var only]
        ? $"{Format} doesn't support {what}: {only} is affected."
        : $"{Format} doesn't support {what}: {questions.Length} questions are affected.";
}
