using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Interview.Data.Crash;
using Interview.Data.Hiring.Sets;
using Interview.Data.Preferences;
using Interview.Data.Problems;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Interview.Practice.Planning;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Interview.Data.Tests.Model;

public sealed partial class QueryPlanTests : IAsyncDisposable, IObserver<KeyValuePair<string, object?>>
{
    private static readonly string[] Tables =
    [
        "users", "sessions", "session_items", "contents", "attempts", "settings", "study_plans", "kept_items",
        "problem_reports", "accounts", "sign_ins", "account_logins", "account_tokens", "account_passkeys",
        "candidates",
    ];

    private readonly SqliteDatabase _database = new();
    private readonly ConcurrentDictionary<string, bool> _statements = new(StringComparer.Ordinal);

    public ValueTask DisposeAsync() => _database.DisposeAsync();

    [Fact]
    public async Task No_statement_reads_a_whole_table()
    {
        // Subscribe first, because EF Core only occasionally checks for listeners.
        using var listening = DiagnosticListener.AllListeners.Subscribe(new EntityFramework(this));
        await _database.InitializeAsync();
        await DoEverything(_database);
        Assert.Contains(_statements.Keys, sql => sql.Contains("count(", StringComparison.OrdinalIgnoreCase));
        Assert.Contains(_statements.Keys, statement => statement.StartsWith("UPDATE", StringComparison.Ordinal));

        await using var db = _database.Context();
        await db.Database.OpenConnectionAsync(Learner.Cancel);
        var connection = (SqliteConnection)db.Database.GetDbConnection();
        Assert.All(_statements.Keys, statement => Assert.DoesNotContain(
            Plan(connection, statement),
            step => Scan().Match(step) is { Success: true } scan && IsTable(scan.Groups["name"].Value, statement)));
    }

    void IObserver<KeyValuePair<string, object?>>.OnNext(KeyValuePair<string, object?> value)
    {
        if (value.Value is CommandEventData { Command: SqliteCommand { Connection: { } connection } command }
            && string.Equals(connection.DataSource, _database.File, StringComparison.Ordinal)
            && command.CommandText.Split(' ', '\n')[0] is "SELECT" or "UPDATE" or "INSERT" or "DELETE")
        {
            _statements[((CommandEventData)value.Value!).Command.CommandText] = true;
        }
    }

    void IObserver<KeyValuePair<string, object?>>.OnCompleted()
    {
    }

    void IObserver<KeyValuePair<string, object?>>.OnError(Exception error)
    {
    }

    private static async Task DoEverything(SqliteDatabase database)
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "0");
        await learner.Answers(0, "1", attempt: 2);
        await database.Cards.Answer(
            learner.User, (await learner.GetSession()).Items[0].Question, "1", null, Learner.Cancel);
        await database.Sessions.MoveTo(learner.User, learner.Session, 1, Learner.Cancel);
        await database.Sessions.Flag(learner.User, learner.Session, 1, true, Learner.Cancel);
        await database.Sessions.FindRunning(learner.User, "four", Learner.Cancel);
        await database.Sessions.ListRunning(learner.User, Learner.Cancel);
        await learner.Finishes();
        await learner.Finishes();
        database.Bank.Remove((await learner.GetSession()).Items[1].Question.Id);
        await learner.GetSession();
        await database.Sessions.ListRunning(learner.User, Learner.Cancel);
        await database.FirstRuns.ListScores("four", ["a/b"], Learner.Cancel);
        await database.Log.ListForUser(learner.User, Learner.Cancel);
        await database.Log.ListSeeds(learner.User, "a/b", Learner.Cancel);
        await database.Practice.ListOpenElsewhere(learner.User, learner.Session, Learner.Cancel);
        await database.Practice.RecordHint(learner.User, learner.Session, 0, Learner.Cancel);
        await database.Met.ListUnseen([(await learner.GetSession()).Items[0].Question], Learner.Cancel);
        await database.Visitors.Exists(learner.User, Learner.Cancel);
        await database.Settings.Save(learner.User, LearnerSettings.Default, Learner.Cancel);
        await database.Settings.Save(learner.User, LearnerSettings.Default, Learner.Cancel);
        await database.Settings.Get(learner.User, Learner.Cancel);
        await database.Reminders.ListRecipients(Learner.Cancel);
        await database.Reminders.TryEnqueue(learner.User, TimeSpan.Zero, Learner.Cancel);
        await database.Reminders.TurnOff(learner.User, Learner.Cancel);
        await database.Skills.GetForUser(await database.States.Get(learner.User), Learner.Cancel);
        await Keep(database, learner.User);
        await FollowAPlan(database, learner.User);
        await HaveAnAccount(database, learner.User);
        await ListCandidates(database);
    }

    private static async Task ListCandidates(SqliteDatabase database)
    {
        var team = await TestTeam.Create(database);
        var question = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a"));
        var assessment = await team.Assesses(await team.Publishes(new FixedPart(question.Id)));
        var invited = await team.Invites(assessment);
        await team.ListCandidates(team.Curator, new() { Test = assessment, Search = "name" });
        await database.Candidates.Find(team.Curator, team.Id, assessment, invited.Candidate, Learner.Cancel);
    }

    private static async Task Keep(SqliteDatabase database, Guid user)
    {
        await database.Kept.Bookmark(user, "question/a/b", true, Learner.Cancel);
        await database.Kept.MarkRead(user, ["guide/a/b"], Learner.Cancel);
        await database.Kept.SaveNote(user, "question/a/b", "A note", Learner.Cancel);
        await database.Kept.ListForUser(user, Learner.Cancel);
        await database.Kept.GetNotes(user, ["question/a/b"], Learner.Cancel);
        await database.Reports.Send("question/a/b", ProblemKind.Typo, "A typo", Learner.Cancel);
        await database.Reports.Count(Learner.Cancel);
        var report = (await database.Reports.ListOpen(1, 10, Learner.Cancel))[0];
        await database.Reports.Close(report.Id, true, Learner.Cancel);
    }

    private static async Task HaveAnAccount(SqliteDatabase database, Guid user)
    {
        await database.Register(user);
        await database.Change(user, (accounts, account) => accounts.FindByEmailAsync(account.Email!));
        await database.Change(user, (accounts, account) => accounts.GetLoginsAsync(account));
        await database.Change(user, (accounts, account) => accounts.GetPasskeysAsync(account));
        var visitor = await database.Visitors.Create(Learner.Cancel);
        await database.Kept.SaveNote(visitor, "question/a/b", "Another note", Learner.Cancel);
        var signIn = await database.SignIn(user, visitor);
        await database.SignIns.IsValid(user, signIn, Learner.Cancel);
        await database.SignIns.IsValid(user, null, Learner.Cancel);
        await database.SignIns.ListForAccount(user, Learner.Cancel);
        await database.SignIns.End(user, signIn, Learner.Cancel);
        await database.Data.Delete(user, Learner.Cancel);
    }

    private static async Task FollowAPlan(SqliteDatabase database, Guid user)
    {
        var dates = new StudyDates(new DateOnly(2026, 3, 1), Weekdays.All);
        await database.Plans.Follow(user, "one-week", dates, null, "UTC", Learner.Cancel);
        await database.Plans.Follow(user, "one-week", dates, null, "UTC", Learner.Cancel);
        await database.Plans.SetCompleted(user, "read", isDone: true, Learner.Cancel);
        await database.Plans.FindLatest(user, Learner.Cancel);
        await database.Calendars.Renew(user, Learner.Cancel);
        var key = await database.Calendars.FindKey(user, Learner.Cancel);
        await database.Calendars.FindOwner(key!, Learner.Cancel);
        await database.Plans.Stop(user, Learner.Cancel);
    }

    private static List<string> Plan(SqliteConnection connection, string statement)
    {
        using var command = connection.CreateCommand();
        command.CommandText = $"EXPLAIN QUERY PLAN {statement}";
        foreach (var parameter in Parameter().Matches(statement).Select(match => match.Value).Distinct())
        {
            command.Parameters.AddWithValue(parameter, 0);
        }

        using var reader = command.ExecuteReader();
        var steps = new List<string>();
        while (reader.Read())
        {
            steps.Add(reader.GetString(3));
        }

        return steps;
    }

    [GeneratedRegex(@"@\w+", RegexOptions.NonBacktracking)]
    private static partial Regex Parameter();

    // SQLite before 3.36 says "SCAN TABLE attempts AS a".
    [GeneratedRegex(@"^SCAN (TABLE \w+ AS )?(?<name>\w+)", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Scan();

    /// <summary>Whether a name is one of our tables, or its alias, and not a subquery of one row.</summary>
    private static bool IsTable(string name, string statement) =>
        Array.Exists(Tables, table =>
            string.Equals(name, table, StringComparison.Ordinal)
            || statement.Contains($"\"{table}\" AS \"{name}\"", StringComparison.Ordinal));

    /// <summary>Subscribes only to EF Core's diagnostic events.</summary>
    private sealed class EntityFramework(IObserver<KeyValuePair<string, object?>> listener)
        : IObserver<DiagnosticListener>
    {
        public void OnNext(DiagnosticListener value)
        {
            if (string.Equals(value.Name, DbLoggerCategory.Name, StringComparison.Ordinal))
            {
                value.Subscribe(listener);
            }
        }

        public void OnCompleted()
        {
        }

        public void OnError(Exception error)
        {
        }
    }
}
