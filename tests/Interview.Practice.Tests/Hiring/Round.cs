using System.Globalization;

namespace Interview.Practice.Tests.Hiring;

/// <summary>A scripted round: 22 candidates, 16 questions of 1 or 2 points, and three estimates of each.</summary>
internal static class Round
{
    /// <summary>The index of the question with a disputed answer key.</summary>
    public const int Doubted = 7;

    /// <summary>The indexes of the candidates who picked the disputed question's other plausible option.</summary>
    public static readonly int[] PickedOther = [0, 1, 2, 3, 4, 5, 7, 9, 11, 12, 13];

    public static readonly double[] Highest = [.. Enumerable.Repeat(1.0, 10), .. Enumerable.Repeat(2.0, 6)];

    public static readonly int[][] Estimates =
    [
        [8, 6, 5, 6, 6, 8, 7, 6, 5, 9, 7, 5, 6, 9, 6, 5],
        [7, 4, 4, 5, 5, 7, 6, 5, 4, 8, 6, 4, 5, 8, 5, 4],
        [8, 5, 4, 6, 5, 7, 5, 6, 5, 8, 6, 5, 6, 9, 5, 5],
    ];

    private static readonly string[] Rows =
    [
        "1 1 1 1 1 1 1 0 1 1 2 2 1.5 2 1.33 2",
        "1 1 1 0 1 1 1 0 1 1 2 2 2 2 1.67 2",
        "1 1 1 1 0 1 1 0 1 1 2 2 2 2 1.67 2",
        "1 1 0 1 1 1 1 0 1 1 2 2 1.75 2 0.67 2",
        "1 1 1 1 1 1 1 0 0 1 2 2 2 2 2 0",
        "1 1 0 0 1 1 1 0 1 1 2 0 1.75 2 2 2",
        "1 1 1 0 0 1 1 1 0 1 2 2 1.5 2 1.33 0",
        "0 1 0 0 1 1 1 0 1 1 2 2 1.75 2 1.67 0",
        "1 0 0 1 0 0 0 1 0 1 2 2 0.5 2 1 2",
        "1 0 0 1 1 1 1 0 1 1 2 0 1 2 1 0",
        "0 0 1 1 0 1 0 1 1 1 2 0 0.75 2 1.33 0",
        "0 1 0 0 0 1 0 0 0 1 2 0 1.75 2 2 0",
        "0 1 1 0 1 1 0 0 0 1 0 0 1.25 2 1.67 0",
        "1 0 0 1 0 1 0 0 0 1 2 0 1.5 0 1.67 0",
        "1 0 0 1 1 1 0 1 0 1 0 0 0.5 2 0.67 0",
        "0 0 0 1 0 1 1 0 0 1 0 0 1.25 2 1.33 0",
        "1 0 0 0 0 1 0 0 0 0 2 0 1.25 0 0.67 2",
        "1 0 0 0 0 0 0 0 0 1 0 2 1 2 0.67 0",
        "1 0 0 0 0 0 0 0 0 0 0 0 0.25 2 0.67 2",
        "1 0 0 0 0 0 0 1 0 0 0 0 0.5 2 1.33 0",
        "1 0 0 0 0 0 0 1 0 0 0 0 0 2 0.33 0",
        "0 0 0 0 0 0 0 1 0 0 0 0 0 0 0.67 0",
    ];

    /// <summary>Each candidate's points for each question.</summary>
    public static double[][] Marks() => Array.ConvertAll(
        Rows, row => Array.ConvertAll(row.Split(' '), value => double.Parse(value, CultureInfo.InvariantCulture)));
}
