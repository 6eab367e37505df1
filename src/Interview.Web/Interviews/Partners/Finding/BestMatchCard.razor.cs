using Interview.Data.Partners;
using Interview.Data.Preferences;
using Interview.Mocks.Sessions;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Interviews.Partners.Finding;

/// <summary>The next step in finding a partner: invite the best match, or let the app search.</summary>
public sealed partial class BestMatchCard
{
    private List<PartnerOffer> _otherOffers = [];

    /// <summary>The user's hours, matches, and offers.</summary>
    [Parameter, EditorRequired] public required PartnerHome Home { get; set; }

    [Inject] private TimeProvider Time { get; set; } = null!;

    private MatchSummary? Proposal => Home.Matches.FirstOrDefault(IsShownProposal);

    private MatchSummary? Booked =>
        Home.IsLooking ? null : Home.Matches.FirstOrDefault(match => match.State == MatchState.Agreed);

    private bool IsBooked => Booked is not null;

    private bool HasOffers => Home.Offers.Count > 0;

    private DateTime LocalNow => TimeZoneInfo.ConvertTime(Time.GetUtcNow(), TimeZones.Find(Home.TimeZone)!).DateTime;

    /// <summary>Whether the user has marked an hour that's more than two hours away.</summary>
    private bool HasHours => Home.Hours.Any(hour => hour > LocalNow.AddHours(2));

    /// <summary>Whether the card shows a search in progress, which has its own button to stop.</summary>
    private bool IsAskingAround => Proposal is null && !HasOffers && HasHours;

    private bool OffersToStop => Home.IsLooking && !IsAskingAround;

    private bool CanStartLooking => !Home.IsLooking && Home.CanBook && HasHours;

    private bool OffersToKeepLooking => CanStartLooking && (IsBooked || HasOffers);

    /// <summary>The card shows the first offer, unless a booked match takes its place.</summary>
    protected override void OnParametersSet() => _otherOffers = [.. Home.Offers.Skip(IsBooked ? 0 : 1)];

    private static bool IsShownProposal(MatchSummary match)
    {
        if (match.State != MatchState.Proposed)
        {
            return false;
        }

        var wasRescheduled = match.Moves > 0;
        return match.NeedsAnswer || match.Kind == MatchOrigin.Paired || wasRescheduled;
    }

    private string DescribeOffer(PartnerOffer offer)
    {
        var level = LevelLabels.GetLabel(offer.Partner.Level);
        var duration = PartnerLabels.FormatDuration(offer.Time);
        return offer.Partner.Level == Home.Profile!.Level ? $"{level}, like you. {duration}" : $"{level}. {duration}";
    }
}
