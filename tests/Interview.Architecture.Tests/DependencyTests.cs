using System.Reflection;
using System.Runtime.CompilerServices;
using Interview.Data.Model;
using Interview.Data.Reading;
using Interview.Data.Writing;

namespace Interview.Architecture.Tests;

/// <summary>Checks the allowed project references against the built assemblies.</summary>
public class DependencyTests
{
    [Theory]
    [InlineData("Simulation", "")]
    [InlineData("Practice", "")]
    [InlineData("Judge", "Simulation")]
    [InlineData("Questions", "Simulation Judge")]
    [InlineData("Playback", "Simulation Questions")]
    [InlineData("Mocks", "Simulation Questions Playback Practice")]
    [InlineData("Data", "Simulation Judge Questions Playback Practice Mocks")]
    [InlineData("Exchange", "Simulation Questions")]
    [InlineData("Cli", "Simulation Judge Questions Playback Mocks Exchange Data")]
    [InlineData("Web", "Simulation Judge Questions Playback Practice Mocks Data Exchange")]
    [InlineData("Tool", "Cli Web Data")]
    public void A_project_knows_only_the_projects_below_it(string project, string below)
    {
        const string Prefix = "Interview.";
        var known = References(Prefix + project).Where(name => name.StartsWith(Prefix, StringComparison.Ordinal));

        Assert.Empty(known.Except(below.Split(' ').Select(name => Prefix + name), StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("Interview.Simulation", "")]
    [InlineData("Interview.Practice", "")]
    [InlineData("Interview.Judge", "Interview.Simulation")]
    [InlineData(
        "Interview.Questions",
        "Interview.Simulation Interview.Judge Markdig NCalc.Core NCalc.Domain NCalc.Sync YamlDotNet")]
    [InlineData("Interview.Playback", "Interview.Simulation Interview.Questions")]
    [InlineData(
        "Interview.Mocks",
        "Interview.Simulation Interview.Questions Interview.Playback Interview.Practice "
        + "Microsoft.Extensions.AI.Abstractions Microsoft.Extensions.AI.OpenAI OpenAI")]
    public void A_pure_project_uses_the_base_class_library_and_what_is_named_here(string project, string named)
    {
        var foreign = References(project).Where(name => !name.StartsWith("System.", StringComparison.Ordinal));

        Assert.Empty(foreign.Except(named.Split(' '), StringComparer.Ordinal));
    }

    [Fact]
    public void Only_tests_see_the_internals_of_a_project()
    {
        var projects = Repository.Files("src", "*.csproj").Select(Path.GetFileNameWithoutExtension).ToList();

        Repository.AssertNone(
            from project in projects
            from friend in Assembly.Load(project).GetCustomAttributes<InternalsVisibleToAttribute>()
            where projects.Contains(friend.AssemblyName, StringComparer.Ordinal)
            select $"{project} shows its internals to {friend.AssemblyName}");
    }

    /// <summary>These are public only because the constructors of Data's services take them.</summary>
    [Fact]
    public void Only_Data_opens_the_database() => Repository.AssertNone(
        from type in CompiledCode.Types.Except(CompiledCode.ListTypesOf("Interview.Data"))
        from used in type.ListMethods().SelectMany(CompiledCode.ListReferences).SelectMany(CompiledCode.ListTypes)
        where used.Name is nameof(InterviewDb) or nameof(ITransactionRunner) or nameof(IQueryRunner)
        select type.FullName);

    [Fact]
    public void A_component_sees_no_database() => Repository.AssertNone(
        from type in CompiledCode.ListTypesOf("Interview.Web")
        where type.Methods.Any(method => method.Name == "BuildRenderTree")
        from used in type.ListUsedNamespaces()
        where used.StartsWith("Microsoft.EntityFrameworkCore", StringComparison.Ordinal)
        select type.FullName);

    private static IEnumerable<string> References(string project) =>
        Assembly.Load(project).GetReferencedAssemblies().Select(reference => reference.Name!);
}
