using Interview.Data.Code;
using Interview.Data.Mocks;
using Interview.Data.Preferences;
using Interview.Data.Visitors;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Interviews.Room;
using Interview.Web.Interviews.Solo;
using Interview.Web.Library.Code;
using Interview.Web.Library.Questions;
using Interview.Web.Shared;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Interviews;

/// <summary>Starts mocks and timed exercises for the current visitor, and leads to their rooms.</summary>
internal sealed class MockStarter(
    QuestionBank bank,
    MockSessions sessions,
    CodeAttempts attempts,
    SavedSettings settings,
    VisitorAccounts visitors,
    TimeProvider time) : ITimedExerciseStarter
{
    public async Task<Result<NextPage>> StartMock(HttpContext context, string? slug, StartChoices choices)
    {
        if (bank.Mocks.FirstOrDefault(mock => mock.Slug == slug) is not { } mock)
        {
            return new Refusal.NotFound();
        }

        if (CheckTime(choices) is { } refusal)
        {
            return refusal;
        }

        var user = await context.EnsureVisitor(visitors);
        var level = FormText.ParseEnum<InterviewLevel>(choices.Level) ?? await GetLevel(user);
        var length = ParseLength(choices, StageDurations.Lengths) ?? mock.Minutes;
        if (ParsePartner(choices) is { } partner)
        {
            return ShowRoom(await sessions.Create(user, mock.Slug, level, length, partner));
        }

        var mode = FormText.ParseEnum<SoloMode>(choices.Way, ignoreCase: true) ?? SoloMode.Alone;
        return ShowRoom(await sessions.StartSolo(bank, user, mock.Slug, level, length, mode));
    }

    public async Task<Result<NextPage>> StartExercise(HttpContext context, string? name, StartChoices choices)
    {
        var requested = bank.FindExercise(name ?? "");
        var canPick = string.IsNullOrEmpty(name) && !bank.Exercises.IsEmpty;
        if (requested is null && !canPick)
        {
            return new Refusal.NotFound();
        }

        if (CheckTime(choices) is { } refusal)
        {
            return refusal;
        }

        var user = await context.EnsureVisitor(visitors);
        var level = await GetLevel(user);
        var length = ParseLength(choices, TimedExerciseDialog.Lengths) ?? TimedExerciseDialog.DefaultMinutes;
        var exercise = requested ?? PickExercise(await attempts.GetStatuses(user), level, length);
        var partner = ParsePartner(choices);
        var id = await sessions.Create(user, exercise.Id, level, length, partner);
        if (partner is null)
        {
            // With nobody to wait for, the clock starts immediately.
            await sessions.Add(user, id, _ => MockAgenda.StartEvents);
        }

        return ShowRoom(id);
    }

    private static NextPage ShowRoom(Guid id) => new(RoomEndpoints.GetUrl(id));

    /// <summary>Parses a session's length in minutes. Returns null unless it's one of the offered lengths.</summary>
    private static int? ParseLength(StartChoices choices, IEnumerable<int> offered) =>
        FormText.ParseInt(choices.Minutes) is { } minutes && offered.Contains(minutes) ? minutes : null;

    private async Task<InterviewLevel> GetLevel(Guid user) => (await settings.Get(user)).Level ?? InterviewLevel.Senior;

    /// <summary>Returns null if the app is the interviewer.</summary>
    private Partner? ParsePartner(StartChoices choices) => choices.Way switch
    {
        "candidate" => new Partner(MockRole.Candidate, AppointmentParser.Parse(choices.When, time.GetUtcNow())),
        "interviewer" => new Partner(MockRole.Interviewer, AppointmentParser.Parse(choices.When, time.GetUtcNow())),
        _ => null,
    };

    /// <summary>Without a partner, the time's field is hidden, so what's left in it doesn't matter.</summary>
    private Refusal.Invalid? CheckTime(StartChoices choices) =>
        ParsePartner(choices) is not null && AppointmentParser.FindProblem(choices.When, time.GetUtcNow()) is { } text
            ? new Refusal.Invalid(text)
            : null;

    /// <summary>Picks an exercise that's new to the learner and fits their level and the time available.</summary>
    private CodeQuestion PickExercise(
        IReadOnlyDictionary<string, ExerciseStatus> tried, InterviewLevel level, int minutes)
    {
        // An exercise that was never tried has no status, so it sorts before the unsolved and the solved ones.
        return bank.Exercises
            .OrderBy(exercise => tried.GetValueOrDefault(exercise.Id)?.IsSolved)
            .ThenBy(IsTooHardOrLong)
            .ThenBy(_ => Random.Shared.Next())
            .First();

        bool IsTooHardOrLong(CodeQuestion exercise) =>
            exercise.Level > DifficultyLevels.GetMax(level) || exercise.Minutes >= minutes;
    }
}
