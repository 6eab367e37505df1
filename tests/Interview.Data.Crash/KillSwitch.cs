using System.Data.Common;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Crash;

/// <summary>Counts writes and commits, and kills the app before one of them.</summary>
/// <param name="isDue">Decides that, given the number of writes so far.</param>
public sealed class KillSwitch(Func<int, bool> isDue, Action kill) : DbCommandInterceptor, IDbTransactionInterceptor
{
    private static readonly string[] WriteVerbs = ["INSERT", "UPDATE", "DELETE"];

    public int Writes { get; private set; }

    public bool HasKilled { get; private set; }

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
        if (HasKilled || isDue(Writes))
        {
            HasKilled = true;
            kill();
        }

        Writes++;
    }
}
