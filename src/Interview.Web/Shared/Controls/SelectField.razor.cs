using System.Collections.Immutable;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Shared.Controls;

/// <summary>A dropdown for static and interactive pages.</summary>
public sealed partial class SelectField
{
    /// <summary>Longer lists are filtered by typing.</summary>
    private const int MaxOptionsWithoutSearch = 40;

    private ImmutableArray<SelectOption> _options = [];

    /// <summary>The available options.</summary>
    [Parameter, EditorRequired] public required IEnumerable<SelectOption> Options { get; set; }

    /// <summary>The value of the chosen option.</summary>
    [Parameter] public string? Value { get; set; }

    /// <summary>Raised with the selected value on an interactive page.</summary>
    [Parameter] public EventCallback<string> ValueChanged { get; set; }

    /// <summary>
    /// The selected values of a multi-select, used instead of <see cref="Value"/>. The option with an empty value
    /// labels an empty selection.
    /// </summary>
    [Parameter] public IReadOnlyCollection<string>? Values { get; set; }

    /// <summary>Raised with the selected values on an interactive page.</summary>
    [Parameter] public EventCallback<IReadOnlyCollection<string>> ValuesChanged { get; set; }

    private IEnumerable<IGrouping<string?, SelectOption>> Groups => _options
        .Where(option => Values is null || option.Value.Length > 0)
        .GroupBy(option => option.Group, StringComparer.Ordinal);

    /// <inheritdoc/>
    protected override void OnParametersSet() => _options = [.. Options];

    private IReadOnlyCollection<string> ListPostedValues()
    {
        if (Name is null)
        {
            return [];
        }

        return Values ?? [Value ?? ""];
    }

    private bool IsAmongValues(string value) => Values is not null && Values.Contains(value, StringComparer.Ordinal);

    private string GetOptionText(string? value) => _options.FirstOrDefault(option => option.Value == value)?.Text ?? "";

    private Task<IEnumerable<string>> SearchOptions(string? words, CancellationToken cancel) => Task.FromResult(_options
        .Where(option => $"{option.Text} {option.Value}".Contains(words ?? "", StringComparison.OrdinalIgnoreCase))
        .Select(option => option.Value));

    private Task Choose(ChangeEventArgs change)
    {
        if (change.Value is string[] values)
        {
            return ChooseSeveral(values);
        }

        return ChooseOne(change.Value as string);
    }

    private Task ChooseOne(string? value) => ValueChanged.InvokeAsync(value ?? "");

    private Task ChooseSeveral(IReadOnlyCollection<string?>? values) =>
        ValuesChanged.InvokeAsync([.. values?.OfType<string>() ?? []]);
}
