using System.Text;

namespace Interview.Exchange.Tests;

/// <summary>Tests QTI 2, which uses different names for the same elements.</summary>
public sealed class OlderQtiTests
{
    private const string Entry = "<textEntryInteraction responseIdentifier='R'/>";
    private const string Answer = "<variable identifier='R'/><correct identifier='R'/>";
    private const string Third = "<responseDeclaration identifier='R' cardinality='single' baseType='float'>"
        + "<correctResponse><value>33.3333</value></correctResponse></responseDeclaration>";

    private static readonly byte[] Ring = [0x89, .. "PNG: three nodes"u8];

    [Theory]
    [InlineData("http://www.imsglobal.org/xsd/imsqti_v2p1")]
    [InlineData("http://www.imsglobal.org/xsd/imsqti_v2p2")]
    public void A_choice_is_read_with_its_feedback(string names)
    {
        var file = Reading.Question("qti", $"""
            <assessmentItem xmlns="{names}" identifier="votes" title="Votes">
              <responseDeclaration identifier="RESPONSE" cardinality="single" baseType="identifier">
                <correctResponse><value>a</value></correctResponse>
              </responseDeclaration>
              <itemBody>
                <p>Each node has <strong>one</strong> vote.</p>
                <choiceInteraction responseIdentifier="RESPONSE" maxChoices="1">
                  <prompt>Who votes?</prompt>
                  <simpleChoice identifier="a">A follower</simpleChoice>
                  <simpleChoice identifier="b">A client
                    <feedbackInline outcomeIdentifier="F" identifier="b" showHide="show">It asks.</feedbackInline>
                  </simpleChoice>
                </choiceInteraction>
              </itemBody>
            </assessmentItem>
            """);

        Assert.Contains(
            "Each node has **one** vote.\n\nWho votes?\n\n- [x] A follower\n- [ ] A client\n  > It asks.\n",
            file,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_number_has_its_tolerance() => Assert.Contains(
        "answer: 40\ntolerance: 4\n",
        Reading.Question("qti", """
            <assessmentItem xmlns="http://www.imsglobal.org/xsd/imsqti_v2p1" identifier="n" title="Number">
              <responseDeclaration identifier="R" cardinality="single" baseType="float">
                <correctResponse><value>40</value></correctResponse>
              </responseDeclaration>
              <itemBody><p>How long? <textEntryInteraction responseIdentifier="R"/></p></itemBody>
              <responseProcessing><responseCondition><responseIf>
                <equal toleranceMode="relative" tolerance="10 10">
                  <variable identifier="R"/><correct identifier="R"/>
                </equal>
              </responseIf></responseCondition></responseProcessing>
            </assessmentItem>
            """),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("<img src='../media/ring.png' alt='Three nodes'/>")]
    [InlineData("<object data='../media/ring.png' type='image/png'>Three nodes</object>")]
    public void A_picture_of_the_package_lies_beside_the_question(string picture)
    {
        var import = Reading.Of("qti", Reading.Zip(
            ("imsmanifest.xml", """
                <manifest><resources>
                  <resource type="imsqti_item_xmlv2p2" href="items/a.xml"/>
                  <resource type="webcontent" href="media/ring.png"/>
                </resources></manifest>
                """u8.ToArray()),
            ("media/ring.png", Ring),
            ("items/a.xml", Encoding.UTF8.GetBytes($"""
                <assessmentItem xmlns="http://www.imsglobal.org/xsd/imsqti_v2p2" identifier="ring" title="Ring">
                  <responseDeclaration identifier="R" cardinality="single" baseType="string"/>
                  <itemBody><p>Who leads? {picture}</p><extendedTextInteraction responseIdentifier="R"/></itemBody>
                </assessmentItem>
                """))));

        Assert.Empty(import.Notes);
        var (name, bytes) = Assert.Single(import.Pictures);
        Assert.Equal(Ring, bytes.ToArray());
        Assert.Contains(
            $"Who leads? ![Three nodes](/pictures/replication/{name})\n",
            Assert.Single(import.Files).Text,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("If a < b & <c>", "If a < b & \\<c>")]
    [InlineData("<p>If <b>a</b></p>", "If **a**")]
    public void Cdata_is_text_or_the_paragraphs_of_an_editor(string data, string text) => Assert.Contains(
        $"\n{text}\n",
        Reading.Question("qti", Item("", $"<![CDATA[{data}]]><extendedTextInteraction/>")),
        StringComparison.Ordinal);

    [Fact]
    public void Rows_with_several_partners_are_categories() => Assert.Contains(
        "| 3 | odd |\n| 4 | even |\n| 5 | odd |\n",
        Reading.Question("qti", Match("odd 3", "odd 5", "even 4")),
        StringComparison.Ordinal);

    [Fact]
    public void Several_partners_on_both_sides_are_named() => Assert.EndsWith(
        "One of its rows has several matches, and all but one would be lost.",
        Reading.Of("qti", Match("odd 3", "odd 5", "even 5")).Problem?.What,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("<textEntryInteraction responseIdentifier='R'/>", "{{a}}")]
    [InlineData(
        "<choiceInteraction responseIdentifier='R'><simpleChoice identifier='a'>a</simpleChoice>"
            + "<simpleChoice identifier='b'>b</simpleChoice></choiceInteraction>",
        "- [x] a\n- [ ] b\n")]
    public void Half_a_mark_is_not_right(string interaction, string text)
    {
        var import = Reading.Of("qti", Item(
            "<responseDeclaration identifier='R' cardinality='single'><mapping><mapEntry mapKey='b' mappedValue='0.5'/>"
                + "<mapEntry mapKey='a' mappedValue='1'/></mapping></responseDeclaration>",
            $"What? {interaction}"));

        Assert.Contains(text, Assert.Single(import.Files).Text, StringComparison.Ordinal);
        Assert.Contains("partial credit", Assert.Single(import.Notes).What, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("roundingMode='decimalPlaces' figures='2'", "answer: 33.33\ntolerance: 0.005\n")]
    [InlineData("roundingMode='significantFigures' figures='2'", "answer: 33\ntolerance: 0.5\n")]
    public void A_rounded_number_has_the_tolerance_of_its_last_digit(string rounding, string text) => Assert.Contains(
        text,
        Reading.Question("qti", Item(Third, $"A third? {Entry}", $"<equalRounded {rounding}>{Answer}</equalRounded>")),
        StringComparison.Ordinal);

    [Fact]
    public void The_tolerance_of_a_number_in_a_gap_is_reported_as_left_out()
    {
        var import = Reading.Of("qti", Item(
            Third, $"{Entry} or {Entry}", $"<equal toleranceMode='absolute' tolerance='0.1'>{Answer}</equal>"));

        Assert.Contains("The tolerance of a number", Assert.Single(import.Notes).What, StringComparison.Ordinal);
    }

    [Fact]
    public void The_place_of_a_number_in_its_sentence_stays_visible() => Assert.Contains(
        "\nA third is … percent.\n",
        Reading.Question("qti", Item(Third, $"<p>A third is {Entry} percent.</p>")),
        StringComparison.Ordinal);

    [Fact]
    public void Two_questions_in_one_item_are_called_so() => Assert.Contains(
        "It has 2 questions in one.",
        Reading.Of("qti", Item("", "<choiceInteraction/><choiceInteraction/>")).Problem?.What,
        StringComparison.Ordinal);

    private static string Match(params string[] pairs)
    {
        var right = string.Concat(pairs.Select(pair => $"<value>{pair}</value>"));
        var sets = Set("odd", "even") + Set("3", "4", "5");
        return Item(
            $"<responseDeclaration identifier='R'><correctResponse>{right}</correctResponse></responseDeclaration>",
            $"Sort. <matchInteraction responseIdentifier='R'>{sets}</matchInteraction>");

        static string Set(params string[] words) => "<simpleMatchSet>" + string.Concat(words.Select(word =>
            $"<simpleAssociableChoice identifier='{word}'>{word}</simpleAssociableChoice>")) + "</simpleMatchSet>";
    }

    private static string Item(string declaration, string body, string rules = "") => $"""
        <assessmentItem xmlns="http://www.imsglobal.org/xsd/imsqti_v2p1" identifier="i" title="Title">{declaration}
        <itemBody>{body}</itemBody><responseProcessing>{rules}</responseProcessing></assessmentItem>
        """;
}
