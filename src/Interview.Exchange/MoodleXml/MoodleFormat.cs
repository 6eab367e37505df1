using System.Text;
using System.Xml;
using System.Xml.Linq;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;
using Interview.Exchange.Qti;

namespace Interview.Exchange.MoodleXml;

/// <summary>Moodle's XML format (docs.moodle.org, "Moodle XML format").</summary>
internal sealed class MoodleFormat : IExchangeFormat
{
    public string Name => "moodle";

    public string Title => "Moodle XML";

    public string Extension => ".xml";

    public FormatCapabilities Capabilities { get; } = new()
    {
        Kinds =
        [
            ItemKind.SingleChoice, ItemKind.MultipleChoice, ItemKind.TrueFalse, ItemKind.Numeric, ItemKind.Match,
            ItemKind.Order, ItemKind.Cloze, ItemKind.Open,
        ],
        Feedback = [ItemKind.SingleChoice, ItemKind.MultipleChoice, ItemKind.TrueFalse, ItemKind.Numeric],
        PartnerMarkup = false,
        Pictures = true,
        Units = true,
        Words = true,
        SeveralGaps = true,
    };

    public void Write(IReadOnlyList<Item> items, Stream output)
    {
        var settings = new XmlWriterSettings { Encoding = new UTF8Encoding(false), Indent = true, CloseOutput = false };
        using var writer = XmlWriter.Create(output, settings);
        new XDocument(new XElement("quiz", items.Select(MoodleWriter.Write))).Save(writer);
    }

    public void Read(Stream input, ImportCollector collector)
    {
        var bytes = LimitedReader.Bytes(input);
        using var quiz = SafeXml.Open(bytes, keptDepth: 1);
        quiz.MoveToContent();

        // QTI files have the same extension.
        if (quiz.LocalName is "assessmentItem" or "qti-assessment-item" or Qti1Quiz.Root)
        {
            new QtiFormat().Read(LimitedReader.AsStream(bytes), collector);
            return;
        }

        if (quiz.LocalName != "quiz")
        {
            throw new UnreadableException(
                $"The root element is \"{quiz.LocalName}\"; Moodle XML uses \"quiz\".",
                ((IXmlLineInfo)quiz).LineNumber);
        }

        while (quiz.Read())
        {
            if (quiz is { NodeType: XmlNodeType.Element, Depth: 1, Name: "question" })
            {
                using var question = quiz.ReadSubtree();
                new MoodleReader(XElement.Load(question, LoadOptions.SetLineInfo), collector).Read();
            }
        }
    }
}
