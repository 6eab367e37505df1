using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Upgrades;

/// <summary>Deletes the empty scorecards that format 5 stored for members who opted out of scoring.</summary>
/// <remarks>
/// <see cref="Step03InterviewPanels"/> has left those members off the panel, and no page or download shows such a row.
/// An interview that never started, and had only such a row, no longer counts as having shown its questions.
/// </remarks>
internal sealed class Step15EmptyScorecards : IUpgradeStep
{
    public Task Run(InterviewDb db, CancellationToken cancel) =>
        db.Scorecards.Where(card => card.Content == null).ExecuteDeleteAsync(cancel);
}
