using System.Globalization;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Records;
using Interview.Web.Hiring.Members;
using Interview.Web.Hiring.Reports;

namespace Interview.Web.Hiring.Records;

/// <summary>Converts a team's records to tables for export.</summary>
internal static class RecordExportTables
{
    public static ExportTable BuildAuditTable(IEnumerable<AuditEntry> entries) => ExportTable.Of(
        "log",
        "Audit log",
        entries,
        ("at", "When (UTC)",
            entry => entry.At.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture)),
        ("by", "Who", AuditEntryText.DescribeActor),
        ("act", "Act", AuditEntryText.DescribeForDownload),
        ("about", "Assessment or set", entry => entry.Title),
        ("number", "Candidate", entry => entry.Number),
        ("name", "Name", entry => entry.Name),
        ("before", "Before", entry => entry.Before),
        ("after", "After", entry => entry.After),
        ("reason", "Reason", entry => entry.Reason),
        ("affected", "People affected", entry => entry.Affected));

    /// <summary>
    /// Builds the table of points per candidate and question. A cell is empty if the question wasn't asked or isn't
    /// graded yet.
    /// </summary>
    public static ExportTable BuildPointsTable(PointTable table) => ExportTable.Of<PointRow>(
        "table",
        "Candidates by questions",
        table.Rows,
        [
            ("number", "Candidate", row => row.Candidate.Number),
            ("externalId", "Your ID", row => row.ExternalId),
            ("points", "Points", row => Math.Round(row.Candidate.Points, 2)),
            ("pointsPossible", "Points possible", row => Math.Round(row.Candidate.Highest, 2)),
            ("isFinal", "Final", row => row.Candidate.IsFinal ? "yes" : "no"),
            ("group", "Group", row => row.Candidate.Group is { } group ? RecordLabels.GetLabel(group) : null),
            ("decision", "Decision", row => DecisionLabels.GetLabel(row.Candidate)),
            .. table.Questions.Select(CreateColumn),
        ]);

    private static (string, string, Func<PointRow, object?>) CreateColumn(PointColumn question, int index) => (
        question.Id,
        $"{index + 1}. {question.Title}",
        row => row.Points.TryGetValue(question.Id, out var points) ? Math.Round(points, 2) : null);
}
