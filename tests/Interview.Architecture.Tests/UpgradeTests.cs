using Mono.Cecil;

namespace Interview.Architecture.Tests;

/// <summary>Upgrade steps know how earlier releases stored their data, and nothing else may depend on that.</summary>
public sealed class UpgradeTests
{
    private const string Runner = "Interview.Data.Upgrades.UpgradeRunner";

    /// <summary>These register the runner, or hand it to the initializer.</summary>
    private static readonly string[] RunnerUsers =
        ["DataServices", "DatabaseInitializer", "PostgreSqlInitializer", "SqliteInitializer"];

    private static IEnumerable<TypeDefinition> CurrentTypes =>
        CompiledCode.Types.Where(type => !IsUpgrade(type.Namespace));

    [Fact]
    public void Only_the_startup_code_uses_the_upgrades() => Repository.AssertNone(
        from type in CurrentTypes
        where !RunnerUsers.Contains(type.Name) && type.ListUsedNamespaces().Any(IsUpgrade)
        select type.FullName);

    [Fact]
    public void The_only_call_into_the_upgrades_is_the_initializers_call_of_the_runner() => Assert.Equal(
        [$"DatabaseInitializer calls {Runner}.RunPending"],
        from type in CurrentTypes
        from member in type.ListMethods().SelectMany(CompiledCode.ListReferences)
        where member.DeclaringType is { } owner && IsUpgrade(owner.Namespace)
        select $"{type.Name} calls {member.DeclaringType.FullName}.{member.Name}");

    private static bool IsUpgrade(string name) => name.Split('.').Contains("Upgrades", StringComparer.Ordinal);
}
