using System.Text;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;

namespace Interview.Exchange.Gift;

/// <summary>Moodle's text format, as its documentation describes it (docs.moodle.org, "GIFT format").</summary>
internal sealed class GiftFormat : IExchangeFormat
{
    public string Name => "gift";

    public string Title => "GIFT";

    public string Extension => ".gift";

    public FormatCapabilities Capabilities { get; } = new()
    {
        Kinds =
        [
            ItemKind.SingleChoice, ItemKind.MultipleChoice, ItemKind.TrueFalse, ItemKind.Numeric, ItemKind.Match,
            ItemKind.Cloze, ItemKind.Open,
        ],
        FixedOrder = false,
        PartnerMarkup = false,
        Feedback = [ItemKind.SingleChoice, ItemKind.MultipleChoice, ItemKind.TrueFalse, ItemKind.Numeric],
    };

    public void Write(IReadOnlyList<Item> items, Stream output) =>
        output.Write(Encoding.UTF8.GetBytes(string.Join('\n', items.Select(GiftWriter.Write))));

    public void Read(Stream input, ImportCollector collector) =>
        new GiftReader(collector).Read(LimitedReader.ReadText(input));
}
