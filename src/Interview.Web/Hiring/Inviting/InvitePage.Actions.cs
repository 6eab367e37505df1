using System.Security.Cryptography;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Sets;
using Interview.Web.Shared.Drafts;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Handles the form's buttons. Each handler returns an error message, or null.</summary>
public sealed partial class InvitePage
{
    private const int IdempotencyKeyLength = 32;
    private const string RefusedMessage = "Nothing was saved or sent. Check your choices, and try again.";

    private string _idempotencyKey = RandomNumberGenerator.GetHexString(IdempotencyKeyLength);
    private IReadOnlyList<string> _alreadyInvited = [];
    private IReadOnlyList<Candidate> _candidates = [];
    private SentInvitations? _sent;
    private string? _error;
    private string? _status;

    [SupplyParameterFromForm(Name = "")] private InviteForm? SentPeople { get; set; }

    [SupplyParameterFromForm(Name = "")] private TermsForm? SentTerms { get; set; }

    [Inject] private Candidates Candidates { get; set; } = null!;

    [Inject] private SetImports Imports { get; set; } = null!;

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private FirstAssessment NewAssessment =>
        new(_selection!.Draft, _terms) { SetId = _selection.SetId, Version = _selection.Version };

    private async Task Submit()
    {
        _form = SentPeople ?? new();
        _form.UpgradeLegacyPost(FormName);
        _idempotencyKey = _form.Once is { Length: IdempotencyKeyLength } key ? key : _idempotencyKey;
        await _form.LoadFile(Context.Request);
        var termsError = HasTermsFields ? ApplyTerms() : null;
        _people = InviteeList.Parse(_form, _terms.Minutes);
        if (_form.Step is not null)
        {
            _status = termsError is null && _form.Step == InviteForm.SampleStep
                ? await Invitations.SendSample(User, Team!, Offer, EmailPreview.GetPreviewRecipient(_people))
                : termsError;
            return;
        }

        _error = _form switch
        {
            { Copy: not null } when IsNew => await CopyTemplate(),
            _ when (_selection?.Error ?? termsError) is { } error => error,
            _ when IsSettings => await SaveSettings(),
            { Later: not null } when IsNew => await CreateWithoutInviting(),
            _ => _form.FindProblem(_people) ?? await Invite(_people.People),
        };
    }

    private string? ApplyTerms()
    {
        _termsForm = SentTerms ?? new();
        _terms = IsNew ? _termsForm.ToNewTerms(_terms) : _termsForm.ToTerms(_terms);
        return IsNew && _terms.ClosesAt <= Time.GetUtcNow()
            ? "“Open until” has to be in the future."
            : TermsForm.FindError(_terms);
    }

    private async Task<string?> CopyTemplate()
    {
        DraftCleanupMiddleware.Keep(Context);
        var copy = new ImportedSet(null, _selection!.Draft.Title, _selection.Draft.Definition, []);
        return await Imports.Save(User, Id, copy) is { } set ? Redirect($"{TeamUrl}/sets/{set}") : RefusedMessage;
    }

    private async Task<string?> SaveSettings() => await Assessments.UpdateTerms(User, Id, _assessment!.Id, _terms)
        ? Redirect(AssessmentUrl)
        : TermsForm.LockedMessage;

    private async Task<string?> CreateWithoutInviting()
    {
        if (!string.IsNullOrWhiteSpace(_form.People))
        {
            return "Your list wouldn't be saved. Invite these people now, or clear the list first.";
        }

        return await Assessments.PublishAndCreate(User, Id, NewAssessment) is { } id
            ? Redirect($"{TeamUrl}/assessments/{id}/invite")
            : RefusedMessage;
    }

    private async Task<string?> Invite(IReadOnlyList<NewCandidate> people)
    {
        var request = _form.ToRequest(people) with { WantsEmails = SendsEmails, Name = _idempotencyKey };
        var answer = _assessment is null
            ? await Invitations.InviteFirst(User, Team!, NewAssessment, _kinds, request, Context.Request)
            : await Invitations.Invite(User, Team!, _assessment, request, Context.Request);
        if (answer is null)
        {
            return RefusedMessage;
        }

        if (answer.Known.Count > 0)
        {
            return await HandleAlreadyInvited(people, answer.Known);
        }

        if (answer.Links is null)
        {
            _idempotencyKey = RandomNumberGenerator.GetHexString(IdempotencyKeyLength);
            return "You already sent this form with other people, so nothing new went out. "
                + (IsNew ? "Sending it again creates a second assessment." : "Send it again to invite these.");
        }

        var offer = Offer;
        _sent = new SentInvitations(
            answer.Assessment,
            [.. people.Zip(answer.Links, (to, link) => Invitations.Compose(offer, to, link.Key, Context.Request))],
            answer.Emails);
        await DraftCleanupMiddleware.Clear(Context);
        return null;
    }

    private async Task<string?> HandleAlreadyInvited(IReadOnlyList<NewCandidate> people, IReadOnlyList<string> known)
    {
        if (_form.SkipsKnown)
        {
            var others = people.ExceptBy(known, person => person.Email, StringComparer.OrdinalIgnoreCase).ToList();
            return others.Count > 0 ? await Invite(others) : "Everyone on this list is already invited.";
        }

        _candidates = await Candidates.ListForAssessment(User, Id, _assessment!.Id) ?? [];
        _alreadyInvited = known;
        return null;
    }

    private string? Redirect(string url)
    {
        Navigation.NavigateTo(url);
        return null;
    }
}
