using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Data.Teams.Assessing;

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
        var read = AmountRegex().Match(cell);
        if (!read.Success)
        {
            return cell.ToLowerInvariant() is "-" or "–" or "no" or "none" or "n/a" ? 0 : null;
        }

        var number = int.Parse(read.Groups["number"].ValueSpan, CultureInfo.InvariantCulture);
        var minutes = read.Groups["percent"].Success ? ((limitMinutes * number) + 99) / 100 : number;
        return minutes <= Candidates.MaxExtraMinutes ? minutes : null;
    }

    [GeneratedRegex(
        @"^\+?(?<number>[0-9]{1,4})([.,]00?)?\s*((?<percent>%)|(?i:min(ute)?s?\.?))?$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex AmountRegex();
}
