using System.Collections.Immutable;
using Interview.Exchange.Items;

namespace Interview.Exchange.Tests;

/// <summary>An imported image is saved next to its question and referenced from the text.</summary>
public sealed class PictureTests
{
    private static readonly byte[] Ring = [0x89, .. "PNG: three nodes"u8];

    private static string Encoded => Convert.ToBase64String(Ring);

    [Theory]
    [InlineData("html", "<p>Who leads? <img src='@@PLUGINFILE@@/a%20ring.png' alt='Three nodes'></p>")]
    [InlineData("markdown", "Who leads? ![Three nodes](@@PLUGINFILE@@/a%20ring.png)")]
    public void A_file_of_Moodle_is_a_picture(string format, string text) => AssertShown("a-ring-", Reading.Of(
        "moodle", $"""
        <quiz><question type="essay"><name><text>Ring</text></name>
        <questiontext format="{format}"><text><![CDATA[{text}]]></text>
        <file name="a ring.png" path="/" encoding="base64">{Encoded}</file></questiontext></question></quiz>
        """));

    [Fact]
    public void A_picture_may_stand_in_the_text_itself()
    {
        var encoded = Encoded.Replace("=", "\\=", StringComparison.Ordinal);

        AssertShown("picture-", Reading.Of(
            "gift", $"[html]Who leads? <img src\\='data\\:image/png;base64,{encoded}' alt\\='Three nodes'> {{}}"));
    }

    [Fact]
    public void A_file_that_no_text_shows_is_left_out_and_reported()
    {
        var import = Reading.Of("moodle", $"""
            <quiz><question type="essay"><name><text>Ring</text></name>
            <questiontext format="html"><text>Who leads?</text>
            <file name="ring.png" path="/" encoding="base64">{Encoded}</file></questiontext></question></quiz>
            """);

        Assert.Equal("The file \"ring.png\" was skipped.", Assert.Single(import.Notes).What);
        Assert.Empty(import.Pictures);
    }

    [Fact]
    public void What_is_no_picture_stays_away()
    {
        var import = Reading.Of("moodle", """
            <quiz><question type="essay"><name><text>Ring</text></name>
            <questiontext format="html"><text><![CDATA[Who leads? <img src="@@PLUGINFILE@@/a.png">]]></text>
            <file name="a.png" path="/" encoding="base64">AAAA</file></questiontext></question></quiz>
            """);

        Assert.Equal("A picture was skipped.", Assert.Single(import.Notes).What);
        Assert.Empty(import.Pictures);
    }

    [Theory, InlineData("moodle"), InlineData("qti"), InlineData("anki"), InlineData("markdown")]
    public void A_picture_of_the_bank_goes_along(string format)
    {
        using var file = new MemoryStream();
        ExchangeFormats.Find(format).Write(RoundTrip.Fitting(format, [Shown()]), file);

        var import = Reading.Of(format, file.ToArray());

        Assert.Empty(import.Notes);
        var (name, bytes) = Assert.Single(import.Pictures);
        Assert.Equal(Ring, bytes.ToArray());
        Assert.Contains(
            $"![Three nodes](/pictures/replication/{name})",
            Assert.Single(import.Files).Text,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Words_stand_for_a_picture_that_a_format_cannot_hold()
    {
        var fitting = new FormatFitter(ExchangeFormats.Find("gift").Capabilities);

        Assert.Equal("Who leads? \\[image: Three nodes]", fitting.Fit(Shown())?.Prompt);
        Assert.Contains(fitting.Losses, loss => loss.What == "pictures (replaced by their alt text)");
    }

    private static Item Shown()
    {
        const string Address = "/pictures/replication/ring.png";
        const string Prompt = $"Who leads? ![Three nodes]({Address})";
        return new Item
        {
            Kind = ItemKind.Open,
            Id = "replication/ring",
            Title = "Ring",
            Prompt = Prompt,
            File = $"---\nid: replication/ring\n---\n\n{Prompt}\n",
            Pictures = ImmutableDictionary<string, byte[]>.Empty.Add(Address, Ring),
        };
    }

    /// <summary>Asserts that the import has one question, which shows its one image, and no losses.</summary>
    private static void AssertShown(string name, Import import)
    {
        Assert.Empty(import.Notes);
        var (file, bytes) = Assert.Single(import.Pictures);
        Assert.Matches($"^{name}[0-9a-f]{{8}}\\.png$", file);
        Assert.Equal(Ring, bytes.ToArray());
        Assert.Contains(
            $"Who leads? ![Three nodes](/pictures/replication/{file})",
            Assert.Single(import.Files).Text,
            StringComparison.Ordinal);
    }
}
