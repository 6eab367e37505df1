using System.Data.Common;
using System.Text.RegularExpressions;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Databases;

/// <summary>In every test, fails a transaction that writes a learner's data but changes nobody's revision.</summary>
internal sealed partial class RevisionGuard(ITransactionRunner transactions) : ITransactionRunner
{
    private static readonly AsyncLocal<List<string>?> Writes = new();

    [GeneratedRegex(
        """(INSERT INTO|UPDATE|DELETE FROM) "?"""
        + @"(attempts|sessions|session_items|settings|study_plans|kept_items|short_interviews|mock_events)\b",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: Timeout.Infinite)]
    private static partial Regex LearnerWrite { get; }

    public static void AddTo(IServiceCollection services)
    {
        var recorder = new WriteRecorder();
        var create = services.Last(service => service.ServiceType == typeof(ITransactionRunner)).ImplementationFactory!;
        services
            .AddSingleton<ITransactionRunner>(provider => new RevisionGuard((ITransactionRunner)create(provider)))
            .AddSingleton<IInterceptor>(recorder)
            .ConfigureDbContext<PostgreSqlDb>(options => options.AddInterceptors(recorder), ServiceLifetime.Singleton);
    }

    public Task<T> Run<T>(Func<InterviewDb, Task<T>> work, CancellationToken cancel) => transactions.Run(async db =>
    {
        Writes.Value = [];
        var result = await work(db);
        if (Writes.Value.Count > 0 && db.ChangedLearners!.Count == 0)
        {
            throw new InvalidOperationException($"Call LockUser or MarkLearnerChanged for: {Writes.Value[0]}");
        }

        return result;
    }, cancel);

    private sealed class WriteRecorder : DbCommandInterceptor
    {
        public override ValueTask<int> NonQueryExecutedAsync(
            DbCommand command,
            CommandExecutedEventData eventData,
            int result,
            CancellationToken cancellationToken = default)
        {
            if (result > 0)
            {
                Record(command);
            }

            return ValueTask.FromResult(result);
        }

        public override ValueTask<DbDataReader> ReaderExecutedAsync(
            DbCommand command,
            CommandExecutedEventData eventData,
            DbDataReader result,
            CancellationToken cancellationToken = default)
        {
            Record(command);
            return ValueTask.FromResult(result);
        }

        private static void Record(DbCommand command)
        {
            if (Writes.Value is { } writes && LearnerWrite.IsMatch(command.CommandText))
            {
                writes.Add(command.CommandText);
            }
        }
    }
}
