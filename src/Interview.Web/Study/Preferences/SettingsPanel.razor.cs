using Interview.Data.Preferences;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace Interview.Web.Study.Preferences;

/// <summary>Saves each change by sending the page's form in the background.</summary>
public sealed partial class SettingsPanel(IJSRuntime scripts, ISnackbar snackbar, TimeProvider time)
{
    /// <summary>The id of the form around the panel.</summary>
    public const string FormId = "settings";

    private static readonly SelectOption[] Zones =
    [
        new("", "Same as my browser"),
        .. TimeZones.Names.Select(zone => new SelectOption(zone, zone.Replace('_', ' '))),
    ];

    private LearnerSettings _settings = LearnerSettings.Default;

    /// <summary>The saved settings.</summary>
    [Parameter, EditorRequired]
    public required LearnerSettings Saved { get; set; }

    /// <summary>Whether this site can send emails.</summary>
    [Parameter]
    public bool HasMail { get; set; }

    /// <summary>Whether the learner has an account to send emails to.</summary>
    [Parameter]
    public bool HasAccount { get; set; }

    private TimeProvider Time => time;

    private bool IsLocked => !RendererInfo.IsInteractive;

    private int Percent => SettingsForm.ToPercent(_settings.DesiredRetention);

    /// <inheritdoc/>
    protected override void OnParametersSet() => _settings = Saved;

    private Task SetRetention(int percent) => Set(_settings with { DesiredRetention = percent / 100.0 });

    private Task SetReducedMotion(bool isOn) => Set(_settings with { Motion = isOn ? Motion.Reduced : Motion.System });

    private Task SetTimeZone(string zone) => Set(_settings with { TimeZone = zone.Length > 0 ? zone : null });

    private async Task Set(LearnerSettings changed)
    {
        var before = _settings;
        if (changed == before)
        {
            return;
        }

        if (await Save(changed))
        {
            // Only the last change can be undone.
            snackbar.RemoveByKey(FormId);
            snackbar.Add("Saved.", Severity.Normal, notice =>
            {
                notice.Action = "Undo";
                notice.OnClick = _ => InvokeAsync(() => Save(before));
            }, key: FormId);
        }
        else
        {
            _settings = before;
            snackbar.Add("Not saved: the server didn't accept it. Try again.", Severity.Error, key: FormId);
        }
    }

    private async Task<bool> Save(LearnerSettings changed)
    {
        // Another tab may have changed the other fields since this page loaded.
        var touched = SettingsForm.ToFields(changed).Except(SettingsForm.ToFields(_settings))
            .Select(field => field.Name)
            .ToArray();
        _settings = changed;
        StateHasChanged();

        // The form's fields have to reach the browser before the call that sends them.
        await Task.Yield();
        return await scripts.InvokeAsync<bool>("sendSettings", FormId, touched);
    }
}
