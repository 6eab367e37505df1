using System.Collections.Concurrent;
using System.Collections.Frozen;
using Interview.Questions;

namespace Interview.Web.Shared.Content;

/// <summary>
/// A question bank and the services built from it, one instance each. All are discarded when it's replaced.
/// </summary>
/// <param name="perBank">The types of those services.</param>
/// <param name="app">The root provider, which resolves all other services.</param>
internal sealed class ContentVersion(QuestionBank bank, FrozenSet<Type> perBank, IServiceProvider app)
    : IServiceProvider
{
    private readonly ConcurrentDictionary<Type, Lazy<object>> _services = new();

    /// <summary>A unique ID that distinguishes content versions in cache keys.</summary>
    public Guid Id { get; } = Guid.NewGuid();

    public QuestionBank Bank => bank;

    /// <inheritdoc/>
    public object? GetService(Type serviceType)
    {
        if (serviceType == typeof(QuestionBank))
        {
            return bank;
        }

        if (perBank.Contains(serviceType))
        {
            return _services.GetOrAdd(serviceType, Create, this).Value;
        }

        return app.GetService(serviceType);
    }

    private static Lazy<object> Create(Type type, ContentVersion version) =>
        new(() => ActivatorUtilities.CreateInstance(version, type));
}
