namespace Interview.Exchange.Limits;

/// <summary>The lines of a large text, without a second copy of it in memory.</summary>
internal sealed class TextLines
{
    private readonly string _text;
    private readonly int[] _starts;

    public TextLines(string text)
    {
        _text = text;

        // The extra entry is where a line after the last one would start, so that every line has an end.
        var lineCount = text.AsSpan().Count('\n') + 1;
        _starts = new int[lineCount + 1];
        var count = 0;
        foreach (var line in text.AsSpan().Split('\n'))
        {
            count++;
            _starts[count] = line.End.Value + 1;
        }
    }

    public int Length => _starts.Length - 1;

    /// <summary>Whether lines are returned without the white space around them.</summary>
    public bool IsTrimmed { get; init; }

    public string this[int index]
    {
        get
        {
            var line = _text[_starts[index]..(_starts[index + 1] - 1)];
            return IsTrimmed ? line.Trim() : line;
        }
    }

    public string[] Slice(int start, int length) => [.. Enumerable.Range(start, length).Select(index => this[index])];

    public int FindIndex(int start, Predicate<string> match) =>
        Enumerable.Range(start, Length - start).FirstOrDefault(index => match(this[index]), -1);

    public IEnumerable<string> AsEnumerable() => Enumerable.Range(0, Length).Select(index => this[index]);
}
