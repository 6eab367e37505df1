using System.Text;
using Interview.Exchange.Items;
using Interview.Questions;
using Interview.Questions.Kinds.Code;

namespace Interview.Exchange.Tests;

/// <summary>Round-trips every shipped question through every format.</summary>
[Trait("Category", "Slow")]
public sealed class WholeBankTests
{
    private static readonly Lazy<IReadOnlyList<Item>> Items = new(() =>
        [.. QuestionBank.Load(Path.Combine(Repository.Root, "content")).Questions.Select(BankItem.FromQuestion)]);

    public static TheoryData<string> Formats => [.. ExchangeFormats.Names];

    [Theory, MemberData(nameof(Formats))]
    public void What_is_not_reported_as_lost_comes_back_and_then_stays_as_it_is(string format)
    {
        var written = RoundTrip.Fitting(format, Items.Value);

        var read = RoundTrip.Of(format, written);
        var again = RoundTrip.Of(format, RoundTrip.Fitting(format, read));

        Assert.NotEmpty(read);
        Assert.Equal(written.Select(RoundTrip.Text), read.Select(RoundTrip.Text));
        Assert.Equal(read.Select(RoundTrip.Text), again.Select(RoundTrip.Text));
    }

    [Theory, MemberData(nameof(Formats))]
    public void Only_Markdown_holds_a_coding_exercise_and_the_others_say_so(string format)
    {
        var exercise = Items.Value.First(item => item.Kind == ItemKind.Code);
        using var file = new MemoryStream();

        var export = Exporting.Write(format, [ExerciseFiles.Read(exercise.Id, exercise.File!)!], file);

        string[] leftOut = [$"{export.Format}: {exercise.Id} is a coding exercise and was skipped."];
        Assert.Equal(format == "markdown" ? [] : leftOut, export.Sentences);
        Assert.Equal(format == "markdown" ? 1 : 0, export.Written);
    }

    [Fact]
    public void The_first_option_of_an_export_is_seldom_the_right_one()
    {
        var bank = QuestionBank.Load(Path.Combine(Repository.Root, "content"));
        using var file = new MemoryStream();
        var export = Exporting.Write("aiken", bank.Questions, file);
        using var again = new MemoryStream();
        Exporting.Write("aiken", bank.Questions, again);

        var first = Encoding.UTF8.GetString(file.ToArray()).Split('\n').Count(line => line == "ANSWER: A");
        Assert.InRange(first, 1, export.Written / 2);
        Assert.Equal(file.ToArray(), again.ToArray());
    }
}
