namespace Interview.Exchange.Tests;

/// <summary>Tests the limits on input size and decompressed size.</summary>
public sealed class LimitTests
{
    [Fact]
    public void A_zip_file_that_unpacks_to_far_more_than_it_holds_is_refused()
    {
        var bomb = Reading.Zip(("a.md", new byte[20_000_000]));

        Assert.Equal(
            "The zip file's compression ratio is too high.", Reading.Of("markdown", bomb).Problem?.What);
    }

    [Fact]
    public void A_zip_file_with_too_many_entries_is_refused() => Assert.Equal(
        "The zip file has more than 10000 entries.",
        Reading.Of("markdown", Reading.Zip(Enumerable.Range(0, 10_001).Select(n => ($"{n}.md", Array.Empty<byte>()))))
            .Problem?.What);

    [Fact]
    public void A_file_that_never_ends_is_read_to_its_limit_only()
    {
        var import = Importing.Read("aiken", new Endless(), "replication", new ImportDefaults());

        Assert.Equal("The file is larger than 64 MB.", import.Problem?.What);
    }

    [Fact]
    public void A_text_that_lies_too_deep_within_itself_is_refused() => Assert.Contains(
        "nested too deeply",
        Reading.Of("gift", $"[html]{string.Concat(Enumerable.Repeat("<div>", 50_000))}a {{T}}").Problem?.What,
        StringComparison.Ordinal);

    private sealed class Endless : MemoryStream
    {
        public override int Read(Span<byte> buffer) => buffer.Length;

        public override int Read(byte[] buffer, int offset, int count) => count;
    }
}
