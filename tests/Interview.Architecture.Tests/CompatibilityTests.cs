using System.ComponentModel;
using Mono.Cecil;

namespace Interview.Architecture.Tests;

/// <summary>Keeps current features from depending on what only earlier releases need.</summary>
public sealed class CompatibilityTests
{
    private const string EntryPoints = "compatibility-entry-points.txt";

    [Fact]
    public void Only_the_listed_entry_points_call_compatibility_code()
    {
        var listed = (
            from line in Promised.Entries(EntryPoints)
            where line.Length > 0 && line[0] != '#'
            let names = line.Split([':', ' '], StringSplitOptions.RemoveEmptyEntries)
            from callee in names.Skip(1)
            select $"{names[0]}: {callee}").ToList();

        var found = ListCalls().ToList();

        Repository.AssertNone(
        [
            .. found.Except(listed).Select(call => $"{call} is only for earlier releases. See {EntryPoints}."),
            .. listed.Except(found).Select(call => $"{call} is no longer called. Remove it from {EntryPoints}."),
        ]);
    }

    [Theory]
    [InlineData("Simulation")]
    [InlineData("Practice")]
    [InlineData("Questions")]
    public void A_superseded_public_member_is_hidden_from_editors(string project)
    {
        var types = CompiledCode.ListTypesOf($"Interview.{project}").Where(type => type.IsPublic)
            .ToLookup(IsForCompatibility);
        IMemberDefinition[] superseded = [.. types[true], .. types[false].SelectMany(ListSupersededMembers)];

        Assert.NotEmpty(superseded);
        Repository.AssertNone(superseded.Where(member => !IsHidden(member)).Select(member => member.FullName));
    }

    private static IEnumerable<IMemberDefinition> ListSupersededMembers(TypeDefinition type) =>
        from method in type.Methods
        where method.IsPublic && IsInCompatibilityFolder(method.FindSourceFile())
        let property = type.Properties.FirstOrDefault(it => it.GetMethod == method || it.SetMethod == method)
        select (IMemberDefinition?)property ?? method;

    private static bool IsHidden(IMemberDefinition member) =>
        member.CustomAttributes.Any(attribute => attribute.AttributeType.Name == nameof(EditorBrowsableAttribute));

    private static IEnumerable<string> ListCalls()
    {
        var oldTypes = CompiledCode.Types.Where(IsForCompatibility).Select(type => type.FullName).ToHashSet();
        var byAge = CompiledCode.Types.Where(type => !oldTypes.Contains(type.FullName))
            .SelectMany(type => type.ListMethods(), (type, method) => (Type: type, Method: method))
            .ToLookup(entry => IsInCompatibilityFolder(entry.Method.FindSourceFile()));

        // A partial record's copy constructor is attributed to whichever of its files is compiled first.
        var oldMethods = byAge[true].Where(entry => !entry.Method.IsConstructor)
            .Select(entry => entry.Method.FullName)
            .ToHashSet();
        foreach (var (caller, method) in byAge[false])
        {
            foreach (var reference in method.ListReferences())
            {
                if (oldMethods.Contains(reference.FullName))
                {
                    yield return $"{caller.Name}: {reference.DeclaringType.Name}.{reference.Name}";
                }

                foreach (var type in CompiledCode.ListTypes(reference).Where(type => oldTypes.Contains(type.FullName)))
                {
                    yield return $"{caller.Name}: {type.Name}";
                }
            }
        }
    }

    /// <summary>A current type can have superseded members, so all of a type's files have to be set apart.</summary>
    private static bool IsForCompatibility(TypeDefinition type)
    {
        var files = type.ListMethods().Select(CompiledCode.FindSourceFile).OfType<string>()
            .Where(file => !file.EndsWith(".g.cs", StringComparison.Ordinal))
            .ToList();
        return files.Count > 0 && files.TrueForAll(IsInCompatibilityFolder);
    }

    private static bool IsInCompatibilityFolder(string? file) =>
        file is not null && Repository.Relative(file).Split('/') is ["src", _, "Compatibility", ..];
}
