using System.Diagnostics.CodeAnalysis;
using Interview.Questions;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Hiring.TeamQuestions.Editing;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace Interview.Web.Hiring.Sets.Adding;

/// <summary>A new question. The browser's tab keeps it until it's added, so it survives a reload.</summary>
public sealed partial class WritePanel(
    QuestionBank bank, IJSRuntime browser, ISnackbar snackbar, NavigationManager navigation)
{
    [Parameter, EditorRequired] public required AddRequest Request { get; set; }

    [Parameter, EditorRequired] public required AddDraft Draft { get; set; }

    [Parameter] public EventCallback Changed { get; set; }

    private QuestionForm? Form => Draft.Written.Form;

    private string StorageKey => $"/teams/{Request.Team.Id}/{Request.User}/new-question";

    private List<(string Shows, string Text)> Examples => field ??= [("None", ""), .. TeamQuestionExamples.List(bank)];

    /// <summary>Starts the next question.</summary>
    public Task Clear()
    {
        Draft.Written = new QuestionDraft("");
        return Store();
    }

    /// <inheritdoc/>
    [SuppressMessage("Usage", "MA0119", Justification = "A dialog is never prerendered.")]
    protected override async Task OnInitializedAsync()
    {
        var stored = await browser.InvokeAsync<string?>("sessionStorage.getItem", StorageKey);
        if (Draft.Written.IsEmpty && !string.IsNullOrEmpty(stored))
        {
            Draft.Written = new QuestionDraft(stored);
            await Changed.InvokeAsync();
        }

        if (navigation.GetQueryValue("tab") == "markdown")
        {
            ShowMarkdown();
        }
    }

    private async Task<bool> Store()
    {
        await Changed.InvokeAsync();
        var text = Draft.Written.IsEmpty ? "" : Draft.Written.GetText();
        await browser.InvokeVoidAsync("sessionStorage.setItem", StorageKey, text);
        return true;
    }

    /// <summary>Returns null once the text is edited, so that an example never replaces what was typed.</summary>
    private string? FindExample() => Examples.Find(example => example.Text == Draft.Written.Markdown).Shows;

    private void UseExample(string name) =>
        Draft.Written.Markdown = Examples.Find(example => example.Shows == name).Text ?? "";

    private void ShowMarkdown()
    {
        if (Draft.Written.IsEmpty)
        {
            Draft.Written = new QuestionDraft("");
        }

        Draft.Written.ShowMarkdown();
    }

    private async Task SetKind(string kind)
    {
        if (Form is null && FindExample() is not null)
        {
            Draft.Written = new QuestionDraft("");
        }

        if (Form is null && !Draft.Written.TryShowForm())
        {
            snackbar.Add("This question can only be edited as Markdown. Clear it to write another kind.");
            return;
        }

        Form!.SetKind(kind);
        await Store();
    }
}
