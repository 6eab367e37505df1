using Interview.Data.Live;
using Interview.Data.Model;

namespace Interview.Data.Writing;

/// <summary>Wakes this server's followers of what a transaction has announced, once it is committed.</summary>
internal sealed class AnnouncedTransactions(ITransactions transactions, LiveChanges changes) : ITransactions
{
    /// <inheritdoc/>
    public async Task<T> Run<T>(Func<InterviewDb, Task<T>> work, CancellationToken cancel)
    {
        var announced = new List<Guid>();
        var result = await transactions.Run(db =>
        {
            db.Announced = announced;
            return work(db);
        }, cancel);
        announced.ForEach(changes.Announce);
        return result;
    }
}
