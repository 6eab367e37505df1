using System.Security.Cryptography;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Sets;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Handles the form's buttons.</summary>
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

    private FirstAssessment NewAssessment => new(_selection!.Draft, _terms)
    {
        SetId = _selection.SetId,
        Version = _selection.Version,
        OpenTest = _openTest?.Id,
    };

    private async Task<Result<NextPage>> Submit()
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
            return await RunAction(termsError);
        }

        _status = termsError;
        if (termsError is null && _form.Step == InviteForm.SampleStep)
        {
            _status = await Invitations.SendSample(User, Team!, Offer, EmailPreview.GetPreviewRecipient(_people));
        }

        return NextPage.InPlace;
    }

    private async Task<Result<NextPage>> RunAction(string? termsError)
    {
        if (IsNew && _form.Copy is not null)
        {
            return await CopyTemplate();
        }

        if ((_selection?.Error ?? termsError) is { } error)
        {
            return new Refusal.Invalid(error);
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
            return new Refusal.Invalid(problem);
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
        _terms = IsNew
            ? _termsForm.ToNewTerms(_terms)
            : ShownTerms.ApplyTouched(_terms, _termsForm.ToTerms(_terms), Context.Request);
        if (IsNew && _terms.ClosesAt <= Time.GetUtcNow())
        {
            return "“Open until” has to be in the future.";
        }

        var error = TermsForm.FindError(_terms);
        _hasTermsToReview |= error is not null;
        return error;
    }

    private async Task<Result<NextPage>> SaveSettings(Guid assessment)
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
            return new TeamRefusal.ShortensDeadline();
        }

        // Close as early as their deadlines allow.
        _terms = _terms with { ClosesAt = losingTime.Select(person => person.Deadline).Append(_terms.ClosesAt).Max() };
        if (TermsForm.FindError(_terms) is { } error)
        {
            return new Refusal.Invalid(error);
        }

        return await ShowChanges(await Editor.UpdateTerms(User, Id, assessment, _terms, mayShorten: false));
    }

    private async Task<Result<NextPage>> ShowChanges(Result<List<SavedInvitationChange>> result)
    {
        if (result is not List<SavedInvitationChange> { Count: > 0 } changes)
        {
            return result.ThenShow(AssessmentUrl);
        }

        _changes = changes;
        return await ShowResult();
    }

    private async Task<Result<NextPage>> CopyTemplate()
    {
        DraftCleanupMiddleware.Keep(Context);
        var set = await Imports.Save(User, Id, _selection!.Draft);
        return set.Map(id => new NextPage($"{TeamUrl}/sets/{id}"));
    }

    private async Task<Result<NextPage>> CreateWithoutInviting()
    {
        if (!string.IsNullOrWhiteSpace(_form.People))
        {
            return new Refusal.Invalid(
                "Your list wouldn't be saved. Invite these people now, or clear the list first.");
        }

        var assessment = await Assessments.PublishAndCreate(User, Id, NewAssessment);
        return assessment.Map(id => new NextPage($"{TeamUrl}/assessments/{id}/invite"));
    }

    private async Task<Result<NextPage>> CheckNamesAndInvite(IReadOnlyList<NewCandidate> people)
    {
        _nameConflicts = _form.AreColleagues ? [] : await Profiles.ListNameConflicts(User, Id, people) ?? [];
        if (_nameConflicts.Count == 0 || _form.Same == NameConflictQuestion.GetValue(_nameConflicts, isSame: false))
        {
            return await Invite(people);
        }

        if (_form.Same != NameConflictQuestion.GetValue(_nameConflicts, isSame: true))
        {
            return new Refusal.Invalid("Nothing sent yet: an address has two names. Answer below, and send again.");
        }

        var renamed = _nameConflicts.ToDictionary(one => one.Person, one => one.Person with { Name = one.KnownName });
        return await Invite([.. people.Select(person => renamed.GetValueOrDefault(person, person))]);
    }

    private async Task<Result<NextPage>> Invite(IReadOnlyList<NewCandidate> people)
    {
        var result = await SendInvitations(people);
        if (result is not InvitationAnswer answer)
        {
            return new Refusal.Invalid($"Nothing was saved or sent. {result.Refusal?.Message}");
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
            return new Refusal.Invalid(answer.IsOutdated
                ? $"You already sent this form, and one of its links no longer works. Nothing new went out. {advice}"
                : $"You already sent this form with other people, so nothing new went out. {advice}");
        }

        var offer = Offer;
        var invitations = people.Zip(
            answer.Links, (person, link) => Invitations.Compose(offer, person, link.Key, Context.Request));
        _sent = new SentInvitations(answer.Assessment, [.. invitations], answer.Emails);
        return await ShowResult();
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

    private async Task<Result<NextPage>> HandleAlreadyInvited(
        IReadOnlyList<NewCandidate> people, InvitationAnswer answer)
    {
        if (_form.SkipsKnown)
        {
            // Someone who's twice in the list is still invited once.
            var others = people.Except<NewCandidate>(answer.Repeated, ReferenceEqualityComparer.Instance).ToList();
            if (others.Count == 0)
            {
                return new Refusal.Invalid("Everyone on this list is already invited.");
            }

            return await Invite(others);
        }

        _candidates = await Candidates.ListForAssessment(User, Id, (_assessment ?? _openTest)!.Id) ?? [];
        _alreadyInvited = answer.Known;
        return new Refusal.Invalid("Some of these people are already invited.");
    }

    /// <summary>Replaces the form with its new links or messages, which no URL can show again.</summary>
    private async Task<NextPage> ShowResult()
    {
        await DraftCleanupMiddleware.Clear(Context);
        StateHasChanged();
        return NextPage.InPlace;
    }
}
