using Interview.Simulation.DataTypes;

namespace Interview.Simulation.Tests.DataTypes;

public sealed class TextEditTests
{
    [Theory]
    [InlineData("delete 4 after insert 1", "delete 5")]
    [InlineData("delete 1 after insert 1", "delete 2")]
    [InlineData("delete 0 after insert 1", "delete 0")]
    [InlineData("insert 1 after delete 4", "insert 1")]
    [InlineData("insert 4 after delete 1", "insert 3")]
    [InlineData("insert 1 after delete 1", "insert 1")]
    [InlineData("delete 3 after delete 1", "delete 2")]
    [InlineData("delete 1 after delete 3", "delete 1")]
    [InlineData("delete 2 after delete 2", "none 0")]
    [InlineData("insert 2 after insert 1", "insert 3")]
    public void An_edit_moves_with_the_text_around_it(string given, string expected)
    {
        var words = given.Split(' ');

        var edit = Edit(words[0], words[1], site: 1).After(Edit(words[3], words[4], site: 2));

        Assert.Equal(expected, $"{edit.Kind} {edit.Index}".ToLowerInvariant());
    }

    [Fact]
    public void Of_two_insertions_at_one_index_the_higher_site_stands_behind()
    {
        var (low, high) = (TextEdit.Insert(1, 'L', 1), TextEdit.Insert(1, 'H', 2));

        Assert.Equal("aLHb", high.After(low).ApplyTo(low.ApplyTo("ab")));
        Assert.Equal("aLHb", low.After(high).ApplyTo(high.ApplyTo("ab")));
    }

    /// <summary>Property TP1 for every pair of edits of every text of up to five characters.</summary>
    [Fact]
    public void Two_edits_lead_to_one_text_in_either_order()
    {
        foreach (var text in Texts)
        {
            foreach (var (one, other) in Edits(text, 1)
                .SelectMany(edit => Edits(text, 2).Select(other => (edit, other))))
            {
                Assert.Equal(
                    other.After(one).ApplyTo(one.ApplyTo(text)),
                    one.After(other).ApplyTo(other.ApplyTo(text)));
            }
        }
    }

    /// <summary>
    /// The known counterexample to TP2 (A. Imine et al., "Proving Correctness of Transformation Functions", ECSCW
    /// 2003): insertions on both sides of a character that a third site deletes.
    /// </summary>
    [Fact]
    public void Three_edits_do_not_so_a_server_must_order_them()
    {
        var (insert, delete, behind) = (TextEdit.Insert(1, 'x', 3), TextEdit.Delete(1), TextEdit.Insert(2, 'y', 2));
        var text = "abc";

        var deletedFirst = behind.After(delete);
        var insertion = insert.After(delete).After(deletedFirst);
        var viaDelete = insertion.ApplyTo(deletedFirst.ApplyTo(delete.ApplyTo(text)));
        var insertedFirst = delete.After(behind);
        var viaInsert = insert.After(behind).After(insertedFirst).ApplyTo(insertedFirst.ApplyTo(behind.ApplyTo(text)));

        Assert.Equal("ayxc", viaDelete);
        Assert.Equal("axyc", viaInsert);
    }

    [Fact]
    public void An_edit_of_another_text_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => TextEdit.Insert(3, 'x', 1).ApplyTo("ab"));
        Assert.Throws<ArgumentOutOfRangeException>(() => TextEdit.Delete(2).ApplyTo("ab"));
        Assert.Throws<ArgumentOutOfRangeException>(() => TextEdit.Delete(-1));
        Assert.Throws<ArgumentOutOfRangeException>(() => TextEdit.Insert(-1, 'x', 1));
        Assert.Equal("ab", TextEdit.None.ApplyTo("ab"));
    }

    private static IEnumerable<string> Texts => Enumerable.Range(0, 6).Select(length => "abcde"[..length]);

    private static IEnumerable<TextEdit> Edits(string text, int site) =>
    [
        TextEdit.None,
        .. Enumerable.Range(0, text.Length + 1).Select(index => TextEdit.Insert(index, (char)('0' + site), site)),
        .. Enumerable.Range(0, text.Length).Select(TextEdit.Delete),
    ];

    private static TextEdit Edit(string kind, string index, int site)
    {
        var number = int.Parse(index, System.Globalization.CultureInfo.InvariantCulture);
        return kind == "insert" ? TextEdit.Insert(number, 'x', site) : TextEdit.Delete(number);
    }
}
