using Interview.Data.Model;
using Interview.Data.Partners;
using Interview.Data.Writing;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Databases;

/// <summary>A second node with empty caches, whose transactions a test can observe and interrupt.</summary>
internal sealed class InterceptedNode(Database database) : ITransactionRunner, IQuestionSource, IAsyncDisposable
{
    private ServiceProvider _services = null!;
    private bool _isInTransaction;

    /// <summary>Callbacks to run, one before each transaction.</summary>
    public Queue<Func<Task>> BeforeTransaction { get; } = new();

    public int QuestionsParsedInTransactions { get; private set; }

    public int MaxPartnersInTransaction { get; private set; }

    public IEnumerable<Question> Questions => database.Questions.Questions;

    public static async Task<InterceptedNode> Start(Database database)
    {
        var node = new InterceptedNode(database);
        node._services = await database.Start(services => services
            .AddSingleton<ITransactionRunner>(node)
            .AddSingleton<IQuestionSource>(node)
            .AddSingleton(new PartnerOptions(PartnerScope.Everyone, SendsEmails: true)));
        return node;
    }

    public T Get<T>()
        where T : notnull => _services.GetRequiredService<T>();

    public void FailNextTransaction() => BeforeTransaction.Enqueue(() => throw new InvalidOperationException("Failed"));

    public async Task<T> Run<T>(Func<InterviewDb, Task<T>> work, CancellationToken cancel)
    {
        if (BeforeTransaction.TryDequeue(out var interruption))
        {
            await interruption();
        }

        return await database.Transactions.Run(async db =>
        {
            _isInTransaction = true;
            var result = await work(db);
            _isInTransaction = false;
            MaxPartnersInTransaction = Math.Max(MaxPartnersInTransaction, db.Partners.Local.Count);
            return result;
        }, cancel);
    }

    public Question? Find(string id) => database.Questions.Find(id);

    public Question Restore(string id, string source)
    {
        QuestionsParsedInTransactions += _isInTransaction ? 1 : 0;
        return database.Questions.Restore(id, source);
    }

    public ValueTask DisposeAsync() => _services.DisposeAsync();
}
