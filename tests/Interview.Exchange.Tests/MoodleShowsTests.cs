using System.Net;
using System.Text;
using Interview.Exchange.Items;
using Interview.Exchange.MoodleXml;

namespace Interview.Exchange.Tests;

/// <summary>An exported question looks the same in Moodle as in the bank.</summary>
public sealed class MoodleShowsTests
{
    [Fact]
    public void A_typed_gap_has_escapes_and_entities_that_Moodle_takes_off() => Assert.Equal(
        "Use {1:SHORTANSWER:=TCP/IP~=a\\#b&#126;~=C\\*}.", ClozeCode.Write("Use {{TCP/IP|a#b~|C*}}.", []));

    [Fact]
    public void A_chosen_word_is_html() => Assert.Equal(
        "{1:MULTICHOICE_S:=a&#38;lt;b~c}", ClozeCode.Write("{{a&lt;b}}", ["a<b", "c"]));

    [Theory]
    [InlineData("{1:SHORTANSWER:=TCP\\/IP~=x\\~y~=&quot;q&quot;}", "{{TCP/IP|x~y|\"q\"}}")]
    [InlineData("{1:SA:=C:\\temp~=a&#126;b}", "{{C:\\temp|a~b}}")]
    public void Older_escapes_are_read_as_well(string code, string gap) =>
        Assert.Equal(gap, WebUtility.HtmlDecode(ClozeCode.Read(code, _ => { }).Html));

    [Fact]
    public void The_second_column_of_pairs_is_words()
    {
        var gift = Gift(new Item
        {
            Kind = ItemKind.Match,
            Prompt = "When do they meet?",
            Parts = [new ItemPart("`read`", Partner: "`W+R>N`"), new ItemPart("write", Partner: "never")],
        });

        Assert.Contains("=`read` -> W+R&gt;N\n=write -> never\n", gift, StringComparison.Ordinal);
    }

    [Fact]
    public void Raised_letters_need_html() => Assert.Contains(
        "[html]Are 2<sup>k</sup> slots enough? {T",
        Gift(new Item
        {
            Kind = ItemKind.TrueFalse,
            Prompt = "Are 2^k^ slots enough?",
            Parts = [new ItemPart("True"), new ItemPart("False", IsRight: false)],
        }),
        StringComparison.Ordinal);

    private static string Gift(Item item)
    {
        using var file = new MemoryStream();
        ExchangeFormats.Find("gift").Write(RoundTrip.Fitting("gift", [item]), file);
        return Encoding.UTF8.GetString(file.ToArray());
    }
}
