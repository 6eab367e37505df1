using System.Security.Cryptography;
using System.Text.Json;
using Interview.Data.Model;
using Interview.Mocks.Designs;
using Interview.Mocks.Sessions;
using Interview.Mocks.Whiteboards;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Upgrades;

/// <summary>Rehashes the runs of each mock's drawing. Up to format 7, a drawing's hash left out its notes.</summary>
/// <remarks>A run of any other drawing keeps its hash, so its report still says that the drawing has changed.</remarks>
internal sealed class Step17DrawingHashes(ILogger<Step17DrawingHashes> log) : IUpgradeStep
{
    /// <summary>The start of a run's event, which the hash follows.</summary>
    private const string Prefix = "DesignRun:";

    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        var runs = db.MockEvents.Where(row => row.Text.StartsWith(Prefix));
        foreach (var session in await runs.Select(row => row.SessionId).Distinct().ToListAsync(cancel))
        {
            await Conversion.Run(db, log, session, () => Convert(db, session, cancel), cancel);
        }
    }

    private static async Task Convert(InterviewDb db, Guid session, CancellationToken cancel)
    {
        var drawing = await db.MockPapers.Where(row => row.SessionId == session && row.Paper == MockDocument.Board)
            .Select(row => row.Text)
            .SingleOrDefaultAsync(cancel);
        var board = Whiteboard.Parse(drawing ?? "");
        var before = Prefix + HashWithoutNotes(board);
        var after = Prefix + RecordedRun.Hash(board);
        await db.MockEvents.Where(row => row.SessionId == session && row.Text.StartsWith(before)).ExecuteUpdateAsync(
            rows => rows.SetProperty(row => row.Text, row => row.Text.Replace(before, after)), cancel);
    }

    private static string HashWithoutNotes(Whiteboard board)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(new
        {
            Boxes = board.Boxes.Select(box => $"{box.Id} {box.Shape} {box.Name}").Order(StringComparer.Ordinal),
            Arrows = board.Arrows.Select(arrow => $"{arrow.From.Id} {arrow.To.Id}").Order(StringComparer.Ordinal),
            Setup = board.Confirmations.OrderBy(field => field.Key, StringComparer.Ordinal),
        });
        return System.Convert.ToHexString(SHA256.HashData(json));
    }
}
