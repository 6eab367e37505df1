using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Linq.Expressions;
using System.Text;
using Interview.Data.Accounts;
using Interview.Data.Model;
using Interview.Data.Preferences;
using Interview.Practice.Partners;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>Loads users for the matching rules, with a fixed number of queries.</summary>
internal sealed class PartnerUserReader(InterviewDb db, PartnerOptions options, DateTimeOffset now)
{
    private const int ReportsToPause = 2;

    /// <summary>An offer in the queue expires in a minute, so missing one means little.</summary>
    private static readonly TimeSpan QueueRematchDelay = TimeSpan.FromHours(1);

    /// <summary>Whether rows are loaded with change tracking.</summary>
    public bool IsTracking { get; init; }

    public async Task<PartnerUser?> Find(Guid user) => (await Read(row => row.UserId == user)).SingleOrDefault();

    /// <summary>Returns the users who looked for a partner in the last week.</summary>
    public Task<List<PartnerUser>> ListActive() => Read(row => row.ActiveUntil > now);

    public async Task<List<PartnerUser>> Read(Expression<Func<PartnerRow, bool>> which)
    {
        var tracking = IsTracking ? QueryTrackingBehavior.TrackAll : QueryTrackingBehavior.NoTracking;
        var rows = await db.Partners.AsTracking(tracking).Where(which).ToListAsync();
        if (rows.Count == 0)
        {
            return [];
        }

        var ids = rows.ConvertAll(row => row.UserId);
        var accounts = await db.Accounts.Where(row => ids.Contains(row.Id)).ToDictionaryAsync(row => row.Id);
        var memberships = await db.Members.Where(row => ids.Contains(row.UserId)).ToListAsync();
        var teams = memberships.ToLookup(row => row.UserId, row => row.TeamId);
        var allTeams = teams.SelectMany(userTeams => userTeams).Distinct().ToList();
        var applications = await LoadApplications(allTeams, [.. accounts.Values]);
        var matchIds = db.MatchSeats.Where(seat => ids.Contains(seat.UserId)).Select(seat => seat.MatchId);
        var matches = await db.Matches.AsTracking(tracking)
            .Include(row => row.Seats)
            .Where(row => matchIds.Contains(row.Id))
            .ToListAsync();
        var seats = matches.SelectMany(row => row.Seats).ToLookup(seat => seat.UserId);
        return rows.ConvertAll(row => BuildUser(
            row,
            accounts.GetValueOrDefault(row.UserId),
            teams[row.UserId],
            applications[row.UserId],
            [.. seats[row.UserId]]));
    }

    /// <summary>Returns the reason that a user without a profile can't use matching yet.</summary>
    public async Task<PartnerAccess> GetAccessWithoutProfile(Guid user)
    {
        var account = await db.Accounts.SingleOrDefaultAsync(row => row.Id == user);
        var teams = await db.Members.Where(row => row.UserId == user).Select(row => row.TeamId).ToListAsync();
        var access = PartnerPools.GetForAccount(options.Scope, account, teams).Access;
        return access == PartnerAccess.Open ? PartnerAccess.NoProfile : access;
    }

    /// <summary>
    /// Loads, for each account, the given teams that invited its email address or assessed its browser.
    /// </summary>
    [SuppressMessage("Usage", "MA0011", Justification = "Only ToUpper() without a culture translates to SQL.")]
    private async Task<ILookup<Guid, Guid>> LoadApplications(List<Guid> teams, List<Account> accounts)
    {
        if (teams.Count == 0)
        {
            return Enumerable.Empty<Guid>().ToLookup(id => id);
        }

        var byEmail = accounts.Where(account => account.Email is not null)
            .ToLookup(account => account.Email!, account => account.Id, StringComparer.OrdinalIgnoreCase);
        var ids = accounts.ConvertAll(account => (Guid?)account.Id);
        var emails = byEmail.Select(group => group.Key.ToUpperInvariant()).ToList();

        // SQLite changes the case of ASCII letters only, so other addresses have to be compared in memory.
        var canFilter = emails.TrueForAll(email => Ascii.IsValid(email));
        var candidates = await (
            from assessment in db.Assessments
            where teams.Contains(assessment.TeamId)
            join candidate in db.Candidates on assessment.Id equals candidate.AssessmentId
            where !candidate.IsColleague
            where !canFilter || ids.Contains(candidate.BrowserId) || emails.Contains(candidate.Email!.ToUpper())
            select new { Team = assessment.TeamId, candidate.BrowserId, candidate.Email }).ToListAsync();
        var applications = new List<(Guid User, Guid Team)>();
        foreach (var invitation in candidates)
        {
            var users = byEmail[invitation.Email ?? ""].Append(invitation.BrowserId ?? Guid.Empty);
            applications.AddRange(users.Select(user => (user, invitation.Team)));
        }

        return applications.Distinct().ToLookup(entry => entry.User, entry => entry.Team);
    }

    private PartnerUser BuildUser(
        PartnerRow row, Account? account, IEnumerable<Guid> teams, IEnumerable<Guid> applied, List<MatchSeatRow> seats)
    {
        var (circles, access) = PartnerPools.GetForAccount(options.Scope, account, teams);
        if (access == PartnerAccess.Open)
        {
            access = GetProfileAccess(row, seats);
        }

        var zone = TimeZones.Find(row.TimeZone) ?? TimeZoneInfo.Utc;
        var taken = seats.Where(BlocksTime).Select(GetBusyPeriod).Where(period => period.End > now).ToImmutableArray();
        var free = FreeTime.Of(MarkedHours.Parse(row.Hours.Split(' ')), zone).Without(taken);
        var seeker = new Seeker(row.UserId, (int)row.Level, free, row.WaitsSince ?? now)
        {
            Languages = (int)row.Languages,
            WantsToAsk = row.Turns != Turns.Candidate,
            WantsToAnswer = row.Turns != Turns.Interviewer,
            Circles = access == PartnerAccess.Open ? circles : [],
            Teams = [.. teams],
            Applications = [.. applied],
            Avoids = [.. seats.Where(PreventsRematch).Select(seat => seat.Other!.UserId)],
            Taken = taken,
            GetsEmails = options.SendsEmails && account is { EmailConfirmed: true },
            Zone = zone,
        };
        var attendance =
            seats.Where(seat => seat.IsKept is not null).Select(seat => (seat.Match.StartsAt, seat.IsKept!.Value));
        return new PartnerUser(row, seeker, seats, Attendance.Compute(attendance, now), access);
    }

    private PartnerAccess GetProfileAccess(PartnerRow row, List<MatchSeatRow> seats)
    {
        if (options.Scope == PartnerScope.Everyone && !row.IsAdult)
        {
            return PartnerAccess.NoProfile;
        }

        var reporters = seats.Select(seat => seat.Other)
            .Where(other => other is { IsReportUnread: true })
            .DistinctBy(other => other!.UserId);
        return reporters.Count() >= ReportsToPause ? PartnerAccess.Paused : PartnerAccess.Open;
    }

    /// <summary>
    /// Determines whether the user booked this time or said they can't make it. An invitation doesn't block it.
    /// </summary>
    private static bool BlocksTime(MatchSeatRow seat) => seat.Match switch
    {
        { State: MatchState.Agreed } or { State: MatchState.Proposed, Kind: not MatchOrigin.Asked } => true,
        { State: MatchState.Declined or MatchState.Canceled, Kind: not MatchOrigin.Now } => seat.HasEnded,
        _ => false,
    };

    /// <summary>Returns the time that a match occupies. A match that runs over keeps its partners busy.</summary>
    private Period GetBusyPeriod(MatchSeatRow seat)
    {
        var slot = seat.Match.Slot;
        var isRunningOver = seat.Match.State == MatchState.Agreed && slot.End <= now;
        return isRunningOver ? new Period(slot.Start, now.AddMinutes(1)) : slot.Period;
    }

    private bool PreventsRematch(MatchSeatRow seat)
    {
        if (seat.Other is null)
        {
            return false;
        }

        if (seat.IsNeverAgain || seat.Match.EndedAt is not { } end)
        {
            return true;
        }

        return seat.Match switch
        {
            { State: MatchState.Withdrawn } => false,
            { HaveMet: true } => now < end + Deadlines.AfterMeeting,
            { Kind: MatchOrigin.Now } => now < end + QueueRematchDelay,
            _ => now < end + Deadlines.AfterNo,
        };
    }
}
