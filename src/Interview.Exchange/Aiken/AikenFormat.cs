using System.Globalization;
using System.Text;
using Interview.Exchange.FreeText;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Aiken;

/// <summary>A question, its options with letters and the right letter (docs.moodle.org, "Aiken format").</summary>
internal sealed class AikenFormat : IExchangeFormat
{
    public string Name => "aiken";

    public string Title => "Aiken";

    public string Extension => ".aiken";

    public FormatCapabilities Capabilities { get; } = new()
    {
        Kinds = [ItemKind.SingleChoice],
        Names = false,
        FixedOrder = false,
        Tags = false,
        Explanation = false,
        Markup = false,
    };

    public void Write(IReadOnlyList<Item> items, Stream output)
    {
        var text = new StringBuilder();
        foreach (var item in items)
        {
            text.Append(CultureInfo.InvariantCulture, $"{Markdown.ToPlain(item.Prompt)}\n");
            foreach (var (index, part) in item.Parts.Index())
            {
                text.Append(CultureInfo.InvariantCulture, $"{Letter(index)}) {Markdown.ToPlain(part.Text)}\n");
            }

            var right = item.Parts.IndexOf(item.Parts.First(part => part.IsRight));
            text.Append(CultureInfo.InvariantCulture, $"ANSWER: {Letter(right)}\n\n");
        }

        output.Write(Encoding.UTF8.GetBytes(text.ToString()));
    }

    public void Read(Stream input, ImportCollector collector) =>
        new FreeTextReader(collector, isMarkdown: false).Read(LimitedReader.ReadText(input));

    private static char Letter(int index) => (char)('A' + index);
}
