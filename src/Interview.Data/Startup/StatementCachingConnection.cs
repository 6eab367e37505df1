using System.Data;
using Microsoft.Data.Sqlite;

namespace Interview.Data.Startup;

/// <summary>
/// A SQLite connection that prepares each statement once. The writer runs the same few repeatedly, and preparing them
/// takes as long as running them.
/// </summary>
internal sealed class StatementCachingConnection(string connectionString) : SqliteConnection(connectionString)
{
    private const int MaxIdleCommands = 256;
    private readonly Dictionary<string, SqliteCommand> _idle = [with(StringComparer.Ordinal)];

    /// <inheritdoc/>
    /// <remarks>Transaction and savepoint statements also use these commands.</remarks>
    public override SqliteCommand CreateCommand() =>
        new CachedCommand(this) { Transaction = Transaction, CommandTimeout = DefaultTimeout };

    private SqliteCommand Rent(string text) =>
        _idle.Remove(text, out var idle) ? idle : new SqliteCommand(text, this);

    private void Return(SqliteCommand command)
    {
        if (_idle.Count == MaxIdleCommands || !_idle.TryAdd(command.CommandText, command))
        {
            command.Dispose();
        }
    }

    /// <summary>Delegates to a command with the same text, which may already be prepared.</summary>
    private sealed class CachedCommand : SqliteCommand
    {
        private readonly StatementCachingConnection _connection;
        private SqliteCommand? _rented;

        public CachedCommand(StatementCachingConnection connection)
        {
            _connection = connection;
            Connection = connection;
        }

        /// <inheritdoc/>
        /// <remarks>All other ways to run a command call this one.</remarks>
        public override SqliteDataReader ExecuteReader(CommandBehavior behavior)
        {
            var command = _connection.Rent(CommandText);
            command.Transaction = Transaction;
            command.CommandTimeout = CommandTimeout;
            command.Parameters.Clear();
            foreach (SqliteParameter parameter in Parameters)
            {
                command.Parameters.Add(parameter);
            }

            try
            {
                var reader = command.ExecuteReader(behavior);
                _rented = command;
                return reader;
            }
            catch
            {
                command.Dispose();
                throw;
            }
        }

        /// <inheritdoc/>
        protected override void Dispose(bool disposing)
        {
            if (_rented is { } rented)
            {
                _rented = null;
                _connection.Return(rented);
            }

            base.Dispose(disposing);
        }
    }
}
