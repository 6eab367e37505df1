using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Hiring.Assessing;

public sealed class InvitationTests
{
    /// <summary>For each command and state: the next status, "=" if the status stays, or a refusal after "!".</summary>
    private const string BeforeTheStart =
        """
        command     Invited     Undelivered Expired     Withdrawn  Deleted
        EnrollAgain =           Invited     =           !Withdrawn !DataDeleted
        Renew       =           Invited     Invited     Invited    !DataDeleted
        Withdraw    Withdrawn   Withdrawn   Withdrawn   =          =
        Update      =           =           Invited     =          =
        Reschedule  =           =           Invited     =          =
        RecordEmail Undelivered =           =           =          =
        Start       Started     Started     !NotOpen    !Withdrawn !DataDeleted
        Continue    !NotStarted !NotStarted !NotStarted !Withdrawn !DataDeleted
        Extend      !NotStarted !NotStarted !NotStarted !Withdrawn !DataDeleted
        Reopen      !NotStarted !NotStarted !NotStarted !Withdrawn !DataDeleted
        Outage      =           =           Invited     =          =
        Anonymize   Withdrawn   Withdrawn   Withdrawn   =          =
        Others      =           =           =           =          =
        """;

    private const string AfterTheStart =
        """
        command     Started         TimedOut         Finished         Reopened         Decided          Abandoned
        EnrollAgain =               =                =                =                =                !DataDeleted
        Renew       =               =                =                =                =                !DataDeleted
        Withdraw    !AlreadyStarted !AlreadyStarted  !AlreadyStarted  !AlreadyStarted  !AlreadyStarted  !AlreadyStarted
        Update      !AlreadyStarted !AlreadyStarted  !AlreadyStarted  !AlreadyStarted  !AlreadyStarted  !AlreadyStarted
        Reschedule  =               =                =                =                =                =
        RecordEmail =               =                =                =                =                =
        Start       !AlreadyStarted !AlreadyStarted  !AlreadyStarted  !AlreadyStarted  !AlreadyStarted  !DataDeleted
        Continue    =               !AlreadyFinished !AlreadyFinished Started          !AlreadyFinished !DataDeleted
        Extend      =               !AlreadyFinished !AlreadyFinished !AlreadyFinished !AlreadyFinished !DataDeleted
        Reopen      !StillRunning   =                =                =                !AlreadyDecided  !DataDeleted
        Outage      =               Started          Started          =                =                =
        Anonymize   Withdrawn       Withdrawn        Withdrawn        Withdrawn        Withdrawn        =
        Others      =               =                =                =                =                =
        """;

    private static readonly DateTimeOffset Opening = new(2026, 3, 1, 9, 0, 0, TimeSpan.Zero);
    private static readonly Guid Browser = Guid.NewGuid();

    public static TheoryData<string, string, string> Cases =>
    [
        .. from table in new[] { BeforeTheStart, AfterTheStart }
           let rows = table.Split('\n').Select(row => row.Split(' ', StringSplitOptions.RemoveEmptyEntries)).ToList()
           from row in rows.Skip(1)
           from column in Enumerable.Range(1, rows[0].Length - 1)
           select (row[0], rows[0][column], row[column]),
    ];

    [Theory, MemberData(nameof(Cases))]
    public void Each_command_has_its_result_in_each_state(string command, string state, string expected)
    {
        var before = Create(state);

        var result = Run(command, before);

        Assert.Equal(
            expected == "=" ? $"{before.Status}" : expected,
            result is Invitation after ? $"{after.Status}" : $"!{result.Refusal?.GetType().Name}");
    }

    [Theory, InlineData(-1), InlineData(1441)]
    public void Minutes_out_of_range_are_refused(int minutes) => Assert.All(
        [
            Create("Invited").Update(minutes, deadline: null),
            Create("Invited").Start(Browser, minutes),
            Create("Started").Extend(minutes),
            Create("Finished").Reopen(minutes),
        ],
        result => Assert.IsType<TeamRefusal.InvalidMinutes>(result.Refusal));

    private static Result<Invitation> Run(string command, Invitation it) => command switch
    {
        "EnrollAgain" => it.EnrollAgain("new key", Browser),
        "Renew" => it.Renew("new key"),
        "Withdraw" => it.Withdraw(),
        "Update" => it.Update(extraMinutes: 5, it.Now.AddDays(1)),
        "Reschedule" => (it with { Terms = it.Terms with { OpensAt = Opening.AddDays(7) } }).Reschedule(),
        "RecordEmail" => it.RecordEmail(EmailState.Refused),
        "Start" => it.Start(Guid.NewGuid(), extraMinutes: 0),
        "Continue" => it.Continue(Guid.NewGuid()),
        "Extend" => it.Extend(5),
        "Reopen" => it.Reopen(5),
        "Outage" => it.CompensateForOutage(new(it.Now.AddMinutes(-2), it.Now)),
        "Anonymize" => it.Anonymize(),
        "Others" => it.Decide(Decision.Decline, "Why").RequestDeletion().PublishEnd().RetractEnd().ReleaseBrowser(),
        _ => throw new ArgumentOutOfRangeException(nameof(command)),
    };

    private static Invitation Create(string state) => state switch
    {
        "Invited" => Invite(),
        "Undelivered" => Invite().RecordEmail(EmailState.GivenUp),
        "Expired" => Invite() with { Now = Opening.AddDays(2) },
        "Withdrawn" => Invite().Withdraw().Succeeded(),
        "Deleted" => Invite().Anonymize(),
        "Started" => Invite().Start(Browser, extraMinutes: 0).Succeeded(),
        "TimedOut" => Create("Started") with { Now = Opening.AddMinutes(31) },
        "Finished" => Create("TimedOut").PublishEnd(),
        "Reopened" => Create("Finished").Reopen(10).Succeeded(),
        "Decided" => Create("Reopened").Decide(Decision.Advance, "Why"),
        "Abandoned" => Create("Started").Anonymize(),
        _ => throw new ArgumentOutOfRangeException(nameof(state)),
    };

    private static Invitation Invite()
    {
        var assessment = new AssessmentRow
        {
            Id = Guid.NewGuid(),
            TeamId = Guid.NewGuid(),
            SetId = Guid.NewGuid(),
            Version = 1,
            Terms = new()
            {
                Title = "Senior engineer",
                OpensAt = Opening,
                ClosesAt = Opening.AddDays(30),
                KeepUntil = Opening.AddDays(90),
                DaysToStart = 2,
                Minutes = 30,
            },
        };
        var row = Invitation.CreateRow(assessment, 1, new("Some Name", "name@example.org"), "key", Opening);
        return new Invitation(row with { BrowserId = Browser }, Session: null, assessment.Terms, Opening);
    }
}
