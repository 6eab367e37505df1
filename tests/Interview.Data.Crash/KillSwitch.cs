using System.Data.Common;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Crash;

/// <summary>Lets a number of writes and commits through, and calls <paramref name="kill"/> before any other.</summary>
public sealed class KillSwitch(int allowedWrites, Action kill) : DbCommandInterceptor, IDbTransactionInterceptor
{
    private static readonly string[] WriteVerbs = ["INSERT", "UPDATE", "DELETE"];

    public int Writes { get; private set; }

    public bool HasKilled => Writes > allowedWrites;

    public void AddTo(IServiceCollection services) => services
        .AddSingleton<IInterceptor>(this)
        .ConfigureDbContext<SqliteDb>(options => options.AddInterceptors(this), ServiceLifetime.Singleton)
        .ConfigureDbContext<PostgreSqlDb>(options => options.AddInterceptors(this), ServiceLifetime.Singleton);

    public override ValueTask<InterceptionResult<int>> NonQueryExecutingAsync(
        DbCommand command,
        CommandEventData eventData,
        InterceptionResult<int> result,
        CancellationToken cancellationToken = default)
    {
        CountIfWrite(command);
        return ValueTask.FromResult(result);
    }

    public override ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(
        DbCommand command,
        CommandEventData eventData,
        InterceptionResult<DbDataReader> result,
        CancellationToken cancellationToken = default)
    {
        CountIfWrite(command);
        return ValueTask.FromResult(result);
    }

    public ValueTask<InterceptionResult> TransactionCommittingAsync(
        DbTransaction transaction,
        TransactionEventData eventData,
        InterceptionResult result,
        CancellationToken cancellationToken = default)
    {
        Count();
        return ValueTask.FromResult(result);
    }

    private void CountIfWrite(DbCommand command)
    {
        if (WriteVerbs.Any(verb => command.CommandText.TrimStart().StartsWith(verb, StringComparison.Ordinal)))
        {
            Count();
        }
    }

    private void Count()
    {
        Writes++;
        if (HasKilled)
        {
            kill();
        }
    }
}
