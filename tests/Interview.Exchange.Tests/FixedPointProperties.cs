using FsCheck;
using FsCheck.Fluent;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Tests;

/// <summary>Exporting and reimporting an imported question doesn't change it.</summary>
[Trait("Category", "Sampled")]
public sealed class FixedPointProperties
{
    private static Config Config => Config.QuickThrowOnFailure.WithReplay(2026, 1).WithMaxTest(Sweep.Count(100));

    public static TheoryData<string> Formats => [.. ExchangeFormats.Names.Where(name => name != "markdown")];

    [Theory, MemberData(nameof(Formats))]
    public void Any_question_is_the_same_after_import_export_and_import(string format) =>
        Prop.ForAll(AnyItem.Any.ToArbitrary(), item =>
        {
            var read = RoundTrip.Of(format, RoundTrip.Fitting(format, [item]));
            var again = RoundTrip.Of(format, RoundTrip.Fitting(format, read));
            Assert.Equal(read.Select(RoundTrip.Text), again.Select(RoundTrip.Text));
        }).Check(Config);

    [Fact]
    public void Any_text_is_the_same_after_it_was_rendered_and_read() =>
        Prop.ForAll(AnyItem.Text.ToArbitrary(), text => Assert.Equal(text, Markdown.Of(text))).Check(Config);
}
