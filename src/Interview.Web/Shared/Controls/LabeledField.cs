using Interview.Web.Shared.Mud;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Shared.Controls;

/// <summary>
/// The base class for select, switch, and number fields. Static forms set a name and a value; interactive components
/// use binding.
/// </summary>
public abstract class LabeledField : DeferredComponent
{
    /// <summary>The field's label.</summary>
    [Parameter, EditorRequired] public required string Label { get; set; }

    /// <summary>Whether the label is visually hidden but available to screen readers.</summary>
    [Parameter] public bool IsLabelHidden { get; set; }

    /// <summary>The help text below the field.</summary>
    [Parameter] public string? Hint { get; set; }

    /// <summary>The field's name in a posted form.</summary>
    [Parameter] public string? Name { get; set; }

    /// <summary>Whether the field is disabled.</summary>
    [Parameter] public bool Disabled { get; set; }

    /// <summary>More attributes of the control, such as <c>id</c>, <c>form</c>, or <c>required</c>.</summary>
    [Parameter(CaptureUnmatchedValues = true)] public IReadOnlyDictionary<string, object>? More { get; set; }

    /// <summary>The MudBlazor providers, or null if the page lacks MudBlazor's assets or a circuit.</summary>
    [CascadingParameter] private protected MudProviders? Providers { get; set; }

    private protected string LabelClass => IsLabelHidden ? "visually-hidden" : "label";

    /// <summary>Whether input is blocked. MudBlazor's fields don't work until the page is interactive.</summary>
    private protected bool IsLocked => Disabled || !RendererInfo.IsInteractive;

    private protected object? Form => More?.GetValueOrDefault("form");

    /// <summary>The ID that associates the label with a MudBlazor field, which a label can't wrap.</summary>
    private protected string Id => field ??= More?.GetValueOrDefault("id") as string ?? $"field-{Guid.NewGuid():N}";

    /// <summary>Builds the attributes in the form that MudBlazor expects.</summary>
    private protected Dictionary<string, object?> BuildAttributes() =>
        More?.ToDictionary(pair => pair.Key, object? (pair) => pair.Value, StringComparer.Ordinal) ?? [];
}
