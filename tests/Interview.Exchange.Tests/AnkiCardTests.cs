using Interview.Exchange.Anki;
using Interview.Exchange.Items;

namespace Interview.Exchange.Tests;

/// <summary>An Anki note is imported as its cards display it.</summary>
public sealed class AnkiCardTests
{
    [Theory]
    [InlineData("{{Front}}{{#Number}}{{/Number}}", "{{FrontSide}}{{Back}}", 0)]
    [InlineData("{{text:Front}}{{type:Back}}", "{{Front}}{{type:Back}}", 1)]
    [InlineData("{{Front}}<div hidden>{{Back}}</div>", "{{FrontSide}}", 1)]
    public void A_field_that_no_card_shows_is_neither_asked_nor_an_answer(string front, string back, int losses)
    {
        var lost = new List<string>();
        var note = new AnkiNote(["17", "Lease", "It ends."], ["Number", "Front", "Back"], [])
        {
            Cards = AnkiCards.Of([(front, back)]),
        };

        var item = note.ToItem(1, lost.Add);

        Assert.Equal(("Lease", "**Model answer**\n\nIt ends."), (item.Prompt, item.Explanation));
        Assert.Equal(losses, lost.Count);
    }

    [Theory]
    [InlineData("0 1 0", ItemKind.SingleChoice, "lease")]
    [InlineData("B", ItemKind.SingleChoice, "lease")]
    [InlineData("lease", ItemKind.SingleChoice, "lease")]
    [InlineData("2, 3", ItemKind.MultipleChoice, "lease token")]
    public void A_note_with_options_is_a_choice(string answer, string kind, string right)
    {
        var note = new AnkiNote(
            ["What ends?", "lock", "lease", "token", "", answer],
            ["Question", "Q_1", "Q_2", "Q_3", "Q_4", "Answers"],
            []);

        var item = note.ToItem(1, Assert.Fail);

        Assert.Equal((kind, "What ends?", 3), (item.Kind, item.Prompt, item.Parts.Length));
        Assert.Equal(right, string.Join(' ', item.Parts.Where(part => part.IsRight).Select(part => part.Text)));
    }
}
