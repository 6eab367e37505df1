namespace Interview.Judge.Reading;

/// <summary>Code that the judge won't run, such as a syntax error or a name that the exercise forbids.</summary>
/// <param name="message">The cause, and what to write instead.</param>
/// <param name="line">The line number, or 0 for the line that's executing.</param>
internal class RefusedException(string message, int line = 0) : Exception(message)
{
    public int Line => line;

    /// <summary>The file that has the line, or null for the one that is being read.</summary>
    public Source? File { get; init; }
}

/// <summary>The exception thrown for valid Python that the judge doesn't support.</summary>
internal sealed class UnsupportedException(string message, int line = 0) : RefusedException(message, line);
