using System.Security.Cryptography;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Sets;
using Interview.Web.Shared.Drafts;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Handles the form's buttons. Each handler returns an error message, or null.</summary>
public sealed partial class InvitePage
{
    private const int IdempotencyKeyLength = 32;

    private string _idempotencyKey = RandomNumberGenerator.GetHexString(IdempotencyKeyLength);
    private IReadOnlyList<string> _alreadyInvited = [];
    private IReadOnlyList<Candidate> _candidates = [];
    private IReadOnlyList<NameConflict> _nameConflicts = [];
    private IReadOnlyList<Candidate> _losingTime = [];
    private IReadOnlyList<SavedInvitationChange>? _changes;
    private SentInvitations? _sent;
    private string? _error;
    private string? _status;

    /// <summary>Whether a term under "More settings" is invalid, or differs from its default.</summary>
    private bool _hasTermsToReview;

    [SupplyParameterFromForm(Name = "")] private InviteForm? SentPeople { get; set; }

    [SupplyParameterFromForm(Name = "")] private TermsForm? SentTerms { get; set; }

    [SupplyParameterFromForm(Name = EarlierDeadlineQuestion.FieldName)]
    private string? DeadlineAnswer { get; set; }

    [Inject] private Candidates Candidates { get; set; } = null!;

    [Inject] private InvitationEditor Editor { get; set; } = null!;

    [Inject] private CandidateProfiles Profiles { get; set; } = null!;
    [Inject] private SetImports Imports { get; set; } = null!;

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private FirstAssessment NewAssessment => new(_selection!.Draft, _terms)
    {
        SetId = _selection.SetId,
        Version = _selection.Version,
        OpenTest = _openTest?.Id,
    };

    private async Task Submit()
    {
        _form = SentPeople ?? new();
        if (_form.Once is { Length: IdempotencyKeyLength } key)
        {
            _idempotencyKey = key;
        }

        await _form.LoadFile(Context.Request);
        string? termsError = null;
        if (HasTermsFields)
        {
            termsError = ApplyTerms();
        }

        _people = InviteeList.Parse(_form, _terms.Minutes);
        if (_form.Step is null)
        {
            _error = await RunAction(termsError);
        }
        else if (termsError is null && _form.Step == InviteForm.SampleStep)
        {
            _status = await Invitations.SendSample(User, Team!, Offer, EmailPreview.GetPreviewRecipient(_people));
        }
        else
        {
            _status = termsError;
        }
    }

    private async Task<string?> RunAction(string? termsError)
    {
        if (IsNew && _form.Copy is not null)
        {
            return await CopyTemplate();
        }

        if ((_selection?.Error ?? termsError) is { } error)
        {
            return error;
        }

        if (IsSettings)
        {
            return await SaveSettings(_assessment!.Id);
        }

        if (IsNew && _form.Later is not null)
        {
            return await CreateWithoutInviting();
        }

        if (_form.FindProblem(_people) is { } problem)
        {
            return problem;
        }

        return await CheckNamesAndInvite(_people.People);
    }

    private string? ApplyTerms()
    {
        _termsForm = SentTerms ?? new();
        if (_openTest is not null)
        {
            return null;
        }

        _hasTermsToReview = _termsForm.ChangesMoreSettings(_terms);
        _terms = IsNew ? _termsForm.ToNewTerms(_terms) : _termsForm.ToTerms(_terms);
        if (IsNew && _terms.ClosesAt <= Time.GetUtcNow())
        {
            return "“Open until” has to be in the future.";
        }

        var error = TermsForm.FindError(_terms);
        _hasTermsToReview |= error is not null;
        return error;
    }

    private async Task<string?> SaveSettings(Guid assessment)
    {
        var isConfirmed = DeadlineAnswer == EarlierDeadlineQuestion.GetConfirmation(_terms.ClosesAt);
        var result = await Editor.UpdateTerms(User, Id, assessment, _terms, mayShorten: isConfirmed);
        if (result is not TeamRefusal.ShortensDeadline)
        {
            return await ShowChanges(result);
        }

        var invited = await Candidates.ListForAssessment(User, Id, assessment) ?? [];
        var losingTime = invited.Where(person => person.LosesTimeTo(_terms.ClosesAt)).ToList();
        if (DeadlineAnswer != EarlierDeadlineQuestion.Keep && losingTime.Count > 0)
        {
            _losingTime = losingTime;
            return null;
        }

        // Close as early as their deadlines allow.
        _terms = _terms with { ClosesAt = losingTime.Select(person => person.Deadline).Append(_terms.ClosesAt).Max() };
        return TermsForm.FindError(_terms)
            ?? await ShowChanges(await Editor.UpdateTerms(User, Id, assessment, _terms, mayShorten: false));
    }

    private async Task<string?> ShowChanges(Result<List<SavedInvitationChange>> result)
    {
        if (result is not List<SavedInvitationChange> { Count: > 0 } changes)
        {
            return RedirectOrDescribe(result.Map(_ => AssessmentUrl));
        }

        _changes = changes;
        await DraftCleanupMiddleware.Clear(Context);
        return null;
    }

    private async Task<string?> CopyTemplate()
    {
        DraftCleanupMiddleware.Keep(Context);
        var set = await Imports.Save(User, Id, _selection!.Draft);
        return RedirectOrDescribe(set.Map(id => $"{TeamUrl}/sets/{id}"));
    }

    private async Task<string?> CreateWithoutInviting()
    {
        if (!string.IsNullOrWhiteSpace(_form.People))
        {
            return "Your list wouldn't be saved. Invite these people now, or clear the list first.";
        }

        var assessment = await Assessments.PublishAndCreate(User, Id, NewAssessment);
        return RedirectOrDescribe(assessment.Map(id => $"{TeamUrl}/assessments/{id}/invite"));
    }

    private async Task<string?> CheckNamesAndInvite(IReadOnlyList<NewCandidate> people)
    {
        _nameConflicts = _form.AreColleagues ? [] : await Profiles.ListNameConflicts(User, Id, people) ?? [];
        if (_nameConflicts.Count == 0 || _form.Same == NameConflictQuestion.GetValue(_nameConflicts, isSame: false))
        {
            return await Invite(people);
        }

        if (_form.Same != NameConflictQuestion.GetValue(_nameConflicts, isSame: true))
        {
            return "Nothing sent yet: an address has two names. Answer below, and send again.";
        }

        var renamed = _nameConflicts.ToDictionary(one => one.Person, one => one.Person with { Name = one.KnownName });
        return await Invite([.. people.Select(person => renamed.GetValueOrDefault(person, person))]);
    }

    private async Task<string?> Invite(IReadOnlyList<NewCandidate> people)
    {
        var result = await SendInvitations(people);
        if (result is not InvitationAnswer answer)
        {
            return $"Nothing was saved or sent. {result.Refusal?.Message}";
        }

        if (answer.Known.Count > 0)
        {
            return await HandleAlreadyInvited(people, answer);
        }

        if (answer.Links is null)
        {
            // The key was already used. With a new one, the form can be sent again.
            _idempotencyKey = RandomNumberGenerator.GetHexString(IdempotencyKeyLength);
            var advice = IsNew ? "Sending it again creates a second test." : "Send it again to invite these.";
            return answer.IsOutdated
                ? $"You already sent this form, and one of its links no longer works. Nothing new went out. {advice}"
                : $"You already sent this form with other people, so nothing new went out. {advice}";
        }

        var offer = Offer;
        var invitations = people.Zip(
            answer.Links, (person, link) => Invitations.Compose(offer, person, link.Key, Context.Request));
        _sent = new SentInvitations(answer.Assessment, [.. invitations], answer.Emails);
        await DraftCleanupMiddleware.Clear(Context);
        return null;
    }

    private Task<Result<InvitationAnswer>> SendInvitations(IReadOnlyList<NewCandidate> people)
    {
        var request = _form.ToRequest(people) with { WantsEmails = SendsEmails, Name = _idempotencyKey };
        if (_assessment is null)
        {
            return Invitations.InviteFirst(User, Id, NewAssessment, request);
        }

        return Invitations.Invite(User, Id, _assessment.Id, request);
    }

    private async Task<string?> HandleAlreadyInvited(IReadOnlyList<NewCandidate> people, InvitationAnswer answer)
    {
        if (_form.SkipsKnown)
        {
            // Someone who's twice in the list is still invited once.
            var others = people.Except<NewCandidate>(answer.Repeated, ReferenceEqualityComparer.Instance).ToList();
            if (others.Count == 0)
            {
                return "Everyone on this list is already invited.";
            }

            return await Invite(others);
        }

        _candidates = await Candidates.ListForAssessment(User, Id, (_assessment ?? _openTest)!.Id) ?? [];
        _alreadyInvited = answer.Known;
        return null;
    }

    private string? RedirectOrDescribe(Result<string> result)
    {
        if (result is string url)
        {
            Navigation.NavigateTo(url);
        }

        return result.Refusal?.Message;
    }
}
