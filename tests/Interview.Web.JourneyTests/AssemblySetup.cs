using Interview.Web.Tests.Hosting;

// Starting the app takes longer than a journey, so they take turns on one.
[assembly: AssemblyFixture(typeof(App))]
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]
