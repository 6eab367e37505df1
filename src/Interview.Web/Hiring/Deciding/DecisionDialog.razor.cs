using Interview.Data.Emails;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Playback.Formatting;
using Interview.Web.Hiring.People.Table;
using Interview.Web.Hiring.Reports;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace Interview.Web.Hiring.Deciding;

/// <summary>Decides on tests and interviews, and tells their candidates.</summary>
public sealed partial class DecisionDialog(IJSRuntime js)
{
    private IJSObjectReference? _module;
    private string? _error;
    private bool _isBusy;

    [Parameter, EditorRequired] public required DecisionRequest Request { get; set; }

    [CascadingParameter] private IMudDialogInstance Dialog { get; set; } = null!;

    [Inject] private DecisionSession Session { get; set; } = null!;

    [Inject] private DecisionEmails Emails { get; set; } = null!;

    private string Verb => Request.Decision == Decision.Open ? "Reopen" : $"{Request.Decision}";

    /// <summary>One person's button saves the decision for the whole selection.</summary>
    private string VerbForSelection => Session.Stages.Count > 1 ? $"{Verb} all" : Verb;

    private string CopyLabel => Session.IsNew ? $"{VerbForSelection} and copy" : "Copy message";

    private string OpenMailLabel => Session.IsNew ? $"{VerbForSelection} and open in my mail" : "Open in my mail";

    private string Who =>
        Session.Stages is [var only] ? only.Name : Numbers.Pluralize(Session.Stages.Count, "candidate");

    private string Title => (Session.IsNew, Request.Decision) switch
    {
        (true, Decision.Open) => $"Reopen the decision on {Who}?",
        (true, _) => $"{Verb} {Who}?",
        (false, Decision.Advance) => $"Tell {Who} that they advance",
        _ => $"Tell {Who} that you declined",
    };

    private string DraftAddress => $"decision/{Request.User}/{Request.Decision}/{string.Join(',', Request.Stages)}";

    /// <summary>Opens the dialog, and returns whether it saved anything.</summary>
    internal static async Task<bool> Show(IDialogService dialogs, DecisionRequest request)
    {
        var parameters = new DialogParameters { [nameof(Request)] = request };
        var options = new DialogOptions { MaxWidth = MaxWidth.Small, FullWidth = true };
        var dialog = await dialogs.ShowAsync<DecisionDialog>("Decision", parameters, options);
        return await dialog.Result is { Data: true };
    }

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        await Session.Open(Request);
        _error = Session.IsNew || Session.Untold.Count > 0 ? null : DecisionSession.Outdated;
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            _module = await js.InvokeAsync<IJSObjectReference>("import", $"./{Assets["hiring/candidates.js"]}");
            await _module.InvokeVoidAsync("focusDialog");
        }
    }

    private static string DescribePosting(List<DecisionRecipient> untold)
    {
        if (untold.TrueForAll(recipient => recipient.HasTestPage))
        {
            return "It also appears on their test page.";
        }

        return untold.Exists(recipient => recipient.HasTestPage)
            ? "It also appears on their test page, if they have one."
            : "";
    }

    /// <summary>A test page shows a message only while its decision stands.</summary>
    private string? DescribeEarlierMessage()
    {
        var changing = Session.Recipients
            .Where(recipient => Session.IsNew && recipient.HasTestPage)
            .Select(recipient => recipient.Status)
            .Where(status => status.Decision != Request.Decision)
            .ToList();
        if (changing.Exists(status => status.Sent?.Decision == status.Decision))
        {
            return "This takes your earlier message off their test page.";
        }

        return changing.Exists(status => status.Sent?.Decision == Request.Decision)
            ? "This puts your earlier message back on their test page."
            : null;
    }

    private string Describe(HiringStage stage)
    {
        var told = Session.Statuses.TryGetValue(stage.Id, out var status) ? DecisionLabels.Describe(status) : "";
        return $"{StageText.DescribeState(stage)} · {told}".Trim(' ', '·');
    }

    private string DescribeDelivery(List<DecisionRecipient> untold) => untold switch
    {
        _ when !Emails.CanSend => "This site doesn't send emails, so you send it. Opening it also copies it.",
        [var only] when Session.HasEmailFailed(only) =>
            $"The email to {only.To.Person.Email} failed. Send it again, or copy it and send it yourself.",
        [{ HasEmail: true } only] => $"To {only.To.Person.Email}, after “Hi” and their name.",
        _ when untold.TrueForAll(Session.CanEmail) => "Each email begins with “Hi” and the name.",
        _ => "You send it to anyone without an email address.",
    };

    private void Close() => Dialog.Close(Session.HasChanged);

    private async Task Run(Func<Task<string?>> command)
    {
        // Ignore the second half of a double click.
        if (_isBusy)
        {
            return;
        }

        _isBusy = true;
        _error = await command();

        // After a refusal, this shows what has changed, so that the member can try again.
        await Session.Load();
        _isBusy = false;
        if (_error is null && Session.Untold.Count == 0)
        {
            Close();
        }
    }

    private async Task<string?> CopyText(Email email) =>
        await _module!.InvokeAsync<bool>("copy", email.Text) ? null : "Your browser didn't allow copying. Try again.";

    /// <summary>We can't tell whether a mail app opens, so the message is also copied, and that's recorded.</summary>
    private async Task<string?> OpenMail(Email email)
    {
        if (MailtoLink.Create(email) is not { } url)
        {
            return MailtoLink.TooLongMessage;
        }

        var isCopied = await _module!.InvokeAsync<bool>("copy", email.Text);
        await _module!.InvokeVoidAsync("openMail", url);
        return isCopied ? null : "Your browser didn't allow copying, so they still count as not told.";
    }
}
