using Interview.Data.Live;
using Interview.Data.Model;

namespace Interview.Data.Writing;

/// <summary>Notifies this server's subscribers of a transaction's published changes after it commits.</summary>
internal sealed class NotifyingTransactionRunner(ITransactionRunner transactions, ChangeNotifier changes)
    : ITransactionRunner
{
    /// <inheritdoc/>
    public async Task<T> Run<T>(Func<InterviewDb, Task<T>> work, CancellationToken cancel)
    {
        var announced = new List<Guid>();
        var result = await transactions.Run(db =>
        {
            db.PublishedChanges = announced;
            return work(db);
        }, cancel);
        announced.ForEach(changes.Publish);
        return result;
    }
}
