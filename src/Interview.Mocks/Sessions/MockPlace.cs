using System.Globalization;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Sessions;

/// <summary>The position of a question or rubric point in a mock interview.</summary>
/// <param name="Stage">The zero-based stage index.</param>
/// <param name="Number">The zero-based index within the stage.</param>
public sealed record MockPlace(int Stage, int Number)
{
    public static MockPlace Of(RubricPoint point) => new(point.Stage, point.Number);

    /// <summary>Parses a position such as <c>3.1</c>, or returns null if the text is invalid.</summary>
    public static MockPlace? Read(string text)
    {
        var parts = text.Split('.');
        if (parts.Length != 2)
        {
            return null;
        }

        var stage = ParseNumber(parts[0]);
        var number = ParseNumber(parts[1]);
        if (stage is null || number is null)
        {
            return null;
        }

        return new MockPlace(stage.Value, number.Value);
    }

    /// <inheritdoc/>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Stage}.{Number}");

    private static int? ParseNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
