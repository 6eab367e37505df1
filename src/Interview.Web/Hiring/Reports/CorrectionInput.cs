using Interview.Data.Teams.Reports;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Reports;

/// <summary>A correction as posted by <c>RescorePage</c>, whose URL has the same fields.</summary>
internal sealed class CorrectionInput
{
    /// <summary>Stands for an index that isn't a number. No option has it, so the correction is refused.</summary>
    private const int InvalidIndex = -1;

    [FromForm]
    public string? Text { get; init; }

    [FromForm]
    public string? By { get; init; }

    [FromForm]
    public required FormValue[] Key { get; init; }

    [FromForm]
    public string? Leave { get; init; }

    [FromForm]
    public string? Reason { get; init; }

    public CorrectionRequest ToRequest() =>
        ToRequest(Text, By, [.. Key.Select(formValue => formValue.Text)], Leave);

    public static CorrectionRequest ToRequest(string? text, string? by, string[] key, string? leave) =>
        new(text ?? "", by ?? "")
        {
            Key = key.Length == 0 ? null : key.Select(index => FormText.ParseInt(index) ?? InvalidIndex).ToHashSet(),
            LeavesOut = leave == "out",
        };
}
