using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Questions;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.Sets.Workspace;

/// <summary>A set's rows, and their time and topics. Each section is a drop zone, whose items are positions.</summary>
public sealed partial class SetRowList
{
    private const int MaxTopics = 6;

    private MudDropContainer<int>? _container;

    /// <summary>The label of each row that invited people don't have yet.</summary>
    [Parameter, EditorRequired] public required IReadOnlyDictionary<SetPart, string> PendingRows { get; set; }

    [CascadingParameter] private SetWorkspaceState State { get; set; } = null!;

    [CascadingParameter] private SetCommands Commands { get; set; } = null!;

    /// <summary>A section or a draw is known only by its position, so a draft's basis is the whole set.</summary>
    private string Basis => Convert.ToHexString(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(State.Set)));

    private double Points => State.Rows.Sum(row => row.Count * row.Points);

    private int Minutes => (int)Math.Round(State.EstimatedMinutes);

    private int MinutesOver => Minutes - State.Set.Minutes;

    /// <summary>The zones keep their own order, and don't render again unless they're told to.</summary>
    protected override void OnAfterRender(bool firstRender) => _container?.Refresh();

    private bool IsInZone(int position, string zone) => $"{State.Rows.ElementAtOrDefault(position)?.Section}" == zone;

    private Task Drop(MudItemDropInfo<int> drop)
    {
        var section = int.Parse(drop.DropzoneIdentifier, CultureInfo.InvariantCulture);
        return Commands.Move(State.Rows[drop.Item], section, Math.Max(0, drop.IndexInZone));
    }

    private Task SetTimeLimit(int minutes) =>
        minutes == State.Set.Minutes ? Task.CompletedTask : State.Change(State.Set.WithTimeLimit(minutes));

    private Task Open(Question question) => State.Select(selection => selection.Open(question));

    private List<ItemReport> ListOtherReports()
    {
        var shown = State.Rows.Select(State.FindReport).Select(report => report?.ContentHash);
        return
        [
            .. State.Results.Reports
                .ExceptBy(shown, report => report.ContentHash, StringComparer.Ordinal)
                .OrderBy(report => State.Results.FindWarning(report) is null),
        ];
    }

    private List<(string Topic, int Count)> CountByTopic()
    {
        var counts = State.Rows.GroupBy(row => row.Topic, StringComparer.OrdinalIgnoreCase)
            .Select(rows => (Topic: rows.Key, Count: rows.Sum(row => row.Count)))
            .OrderByDescending(entry => entry.Count)
            .ToList();
        if (counts.Count <= MaxTopics)
        {
            return counts;
        }

        return [.. counts.Take(MaxTopics - 1), ("Other topics", counts.Skip(MaxTopics - 1).Sum(entry => entry.Count))];
    }
}
