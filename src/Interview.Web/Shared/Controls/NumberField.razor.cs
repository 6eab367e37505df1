using System.Globalization;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Shared.Controls;

/// <summary>A numeric input for static and interactive pages.</summary>
/// <typeparam name="T">A numeric type, nullable if the field may be empty, or a string for raw form values.</typeparam>
public sealed partial class NumberField<T>
{
    /// <summary>
    /// The number of changes that the parent is still handling. Showing its stale value would undo a key press.
    /// </summary>
    private int _pendingChanges;

    private T? _entered;

    /// <summary>The number.</summary>
    [Parameter, EditorRequired] public required T Value { get; set; }

    /// <summary>Raised when the number changes on an interactive page.</summary>
    [Parameter] public EventCallback<T> ValueChanged { get; set; }

    /// <summary>The smallest number, if there is one.</summary>
    [Parameter] public decimal? Min { get; set; }

    /// <summary>The largest number, if there is one.</summary>
    [Parameter] public decimal? Max { get; set; }

    /// <summary>The increment between valid values, or null to allow any value.</summary>
    [Parameter] public decimal? Step { get; set; } = 1;

    private T DisplayValue => _pendingChanges > 0 ? _entered! : Value;

    private static string? Format(object? value) =>
        value is null ? null : Convert.ToString(value, CultureInfo.InvariantCulture);

    private async Task Set(T value)
    {
        _entered = value;
        _pendingChanges++;
        await ValueChanged.InvokeAsync(value);
        _pendingChanges--;
    }
}
