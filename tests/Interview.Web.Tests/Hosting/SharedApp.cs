using Interview.Web.Tests.Hiring.Reports;
using Interview.Web.Tests.Hosting;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(SharedAppsFirstOrderer))]

namespace Interview.Web.Tests.Hosting;

/// <summary>
/// One app for many test classes, which run one at a time. A class that expects an empty table, exhausts a limit, or
/// changes the app needs a class fixture instead.
/// </summary>
[CollectionDefinition(nameof(SharedApp))]
public sealed class SharedApp : ICollectionFixture<App>;

/// <summary>Like <see cref="SharedApp"/>, for the apps with a small bank.</summary>
[CollectionDefinition(nameof(SharedSmallApps))]
public sealed class SharedSmallApps : ICollectionFixture<SmallApp>, ICollectionFixture<TeamApp>;

/// <summary>Like <see cref="SharedApp"/>, for tests that move the clock.</summary>
[CollectionDefinition(nameof(SharedAppWithClock))]
public sealed class SharedAppWithClock : ICollectionFixture<AppWithClock>;

/// <summary>Starts the long collections first, so that a run doesn't end with only one core busy.</summary>
public sealed class SharedAppsFirstOrderer : ITestCollectionOrderer
{
    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection =>
        [.. testCollections.OrderBy(collection => collection.TestCollectionClassName is null)];
}
