using System.Collections.Immutable;
using Interview.Data.Hiring.Interviewing;
using Interview.Mocks.Reports;

namespace Interview.Data.Upgrades.CandidateRooms;

/// <summary>Freezes what people wrote and drew in a room, which needs no knowledge of its mock.</summary>
internal static class RoomDocuments
{
    public static FrozenResult Freeze(StoredRoom room)
    {
        var documents = ListDocuments(room);
        ImmutableArray<FrozenSection> sections = documents.IsEmpty ? [] : [new("Notes", Score: "", documents)];
        return new FrozenResult(new FrozenReport(room.Session.Mock, Headline: "", sections))
        {
            ScheduledFor = room.Session.ScheduledFor,
            Notes = room.Link.Notes,
            PrivateNotes = room.GetText("Private").Trim(),
            Drawing = room.GetText("Board"),
            LateDrawing = room.GetLateText("Board"),
            CandidateText = [.. documents, .. ListMessages(room)],
        };
    }

    /// <summary>Adds the events as they're stored, so that nothing is lost with a room that can't be read.</summary>
    public static FrozenResult AddEvents(FrozenResult result, StoredRoom room)
    {
        // A candidate's own grades were never shown to the team.
        var lines = room.Events
            .Where(entry => entry is not { Kind: "Marked", By: "Candidate" })
            .Select(entry => new FrozenLine($"{entry.By}, {entry.Kind.ToLowerInvariant()}", entry.Text))
            .ToList();
        if (room.Link.OpenerMarks is { } grades && result.AnswerGrades.IsEmpty)
        {
            lines.Add(new FrozenLine("Asked about their own answers", grades));
        }

        if (lines.Count == 0)
        {
            return result;
        }

        var events = new FrozenSection("Recorded events", Score: "", [.. lines]);
        return result with { Report = result.Report with { Sections = result.Report.Sections.Add(events) } };
    }

    private static ImmutableArray<FrozenLine> ListDocuments(StoredRoom room)
    {
        FrozenLine[] documents =
        [
            new("Notes", room.GetText("Notes").Trim()),
            new("Estimate", room.GetText("Sizing").Trim()),
            new("Notes saved after the interview (not counted)", room.GetLateText("Notes").Trim()),
            new("Estimate saved after the interview (not counted)", room.GetLateText("Sizing").Trim()),
        ];
        return [.. documents.Where(document => document.Text.Length > 0)];
    }

    private static IEnumerable<FrozenLine> ListMessages(StoredRoom room) => room.Events
        .Where(entry => entry.Kind is "Said" or "Predicted")
        .Select(entry => new FrozenLine(entry.By, entry.Kind == "Said" ? entry.Text : entry.Tail));
}
