using System.Collections.Immutable;
using Interview.Playback.Playground;
using Interview.Playback.Playground.Logs;
using Interview.Simulation.Traces;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Simulations.Playground.Logs;

/// <summary>The page that parses a pasted log and shows one of its runs.</summary>
public sealed partial class LogTryPage
{
    /// <summary>ShiViz's default pattern expects the event text on the line above the host.</summary>
    private const string ShiVizExpression = @"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

    /// <summary>The log's runs, kept even if the selected run is rejected so that the user can pick another.</summary>
    private ImmutableArray<ShiVizLog> _runs = [];

    /// <inheritdoc/>
    protected override ImmutableArray<TryExample> Examples => LogExamples.All;

    /// <inheritdoc/>
    protected override ImmutableArray<(string Name, string Value)> Options =>
        [("expression", Expression), ("delimiter", Delimiter), ("run", $"{RequestedRun}")];

    [SupplyParameterFromQuery(Name = "expression")] private string? AskedExpression { get; set; }
    [SupplyParameterFromQuery(Name = "delimiter")] private string? AskedDelimiter { get; set; }
    [SupplyParameterFromQuery(Name = "run")] private string? AskedRun { get; set; }
    [SupplyParameterFromForm(Name = "expression")] private string? SentExpression { get; set; }
    [SupplyParameterFromForm(Name = "delimiter")] private string? SentDelimiter { get; set; }
    [SupplyParameterFromForm(Name = "run")] private string? SentRun { get; set; }

    private string Expression => GetField(AskedExpression, SentExpression);

    private string Delimiter => GetField(AskedDelimiter, SentDelimiter);

    private int? RequestedRun => ParseNumber(GetField(AskedRun, SentRun));

    private bool HasCustomFormat => Expression.Length > 0 || Delimiter.Length > 0;

    private int RunNumber => Result is null ? RequestedRun ?? 1 : Result.Run + 1;

    private string Run => $"{RunNumber}";

    private ImmutableArray<SelectOption> RunOptions =>
        [.. _runs.Select((run, index) =>
            new SelectOption($"{index + 1}", $"{index + 1}. {TryPageText.Truncate(run.Name, maxLength: 60)}"))];

    /// <inheritdoc/>
    protected override LogReport Check(string text, CancellationToken cancel)
    {
        _runs = ShiVizLog.Read(text, Expression, Delimiter, cancel);
        return LogReport.Build(_runs, RequestedRun ?? 1, From ?? 1);
    }
}
