using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Data.Hiring.Assessing;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Parses the extra time column in a table of invitees.</summary>
internal static partial class ExtraTimeParser
{
    /// <summary>
    /// Converts a cell such as <c>15 min</c> or <c>25%</c> to minutes. Returns null if it's ambiguous.
    /// </summary>
    /// <param name="limitMinutes">The time limit.</param>
    public static int? ParseMinutes(string cell, int limitMinutes)
    {
        var match = AmountRegex().Match(cell);
        if (!match.Success)
        {
            var meansNone = cell.ToLowerInvariant() is "-" or "–" or "no" or "none" or "n/a";
            return meansNone ? 0 : null;
        }

        var number = int.Parse(match.Groups["number"].ValueSpan, CultureInfo.InvariantCulture);
        var minutes = match.Groups["percent"].Success ? GetPercentRoundedUp(limitMinutes, number) : number;
        return minutes <= Candidates.MaxExtraMinutes ? minutes : null;
    }

    private static int GetPercentRoundedUp(int minutes, int percent) => ((minutes * percent) + 99) / 100;

    [GeneratedRegex(
        @"^\+?(?<number>[0-9]{1,4})([.,]00?)?\s*((?<percent>%)|(?i:min(ute)?s?\.?))?$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex AmountRegex();
}
