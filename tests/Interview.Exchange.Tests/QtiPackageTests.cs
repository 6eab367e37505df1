using System.Text;
using Interview.Exchange.Items;
using Interview.Exchange.Qti;

namespace Interview.Exchange.Tests;

/// <summary>Packages as other programs and people zip them.</summary>
public sealed class QtiPackageTests
{
    private const string Essay = """
        <assessmentItem identifier="why"><itemBody><p>Why?</p><extendedTextInteraction/></itemBody></assessmentItem>
        """;

    [Theory]
    [InlineData("", "href='my%20items/a.xml'", "my items/a.xml")]
    [InlineData("", "href='100%25.xml'", "100%25.xml")]
    [InlineData("", "xml:base='items/' href='a.xml'", "items/a.xml")]
    [InlineData("", "href='./Items/a.xml'", "items\\a.xml")]
    [InlineData("quiz/", "href='a.xml'", "quiz/a.xml")]
    public void An_item_is_found_by_its_address(string folder, string address, string path)
    {
        var manifest = $"<manifest><resource type='imsqti_item_xmlv2p1' {address}/></manifest>";

        var import = Reading.Of("qti", Reading.Zip(
            ($"{folder}imsmanifest.xml", Encoding.UTF8.GetBytes(manifest)),
            ($"__MACOSX/{folder}._imsmanifest.xml", [0, 5]),
            (path, Encoding.UTF8.GetBytes(Essay))));

        Assert.Empty(import.Notes);
        Assert.Equal("why", Assert.Single(import.Files).Name);
    }

    [Theory]
    [InlineData("<!DOCTYPE assessmentItem>")]
    [InlineData("<!DOCTYPE assessmentItem SYSTEM 'imsqti_v2p1.dtd'>")]
    [InlineData("\n <?xml version='1.0'?>")]
    public void What_stands_before_the_first_element_changes_nothing(string start) =>
        Assert.Equal(Reading.Question("qti", Essay), Reading.Question("qti", start + Essay));

    [Fact]
    public void The_empty_corner_of_a_table_is_written_without_a_role()
    {
        var item = new Item { Kind = ItemKind.Open, Prompt = "|  | p99 |\n|---|---|\n| hit | 1 ms |" };

        var corner = QtiWriter.Write(item, "a").Descendants().First(element => element.Name.LocalName == "th");

        Assert.Empty(corner.Attributes());
    }
}
