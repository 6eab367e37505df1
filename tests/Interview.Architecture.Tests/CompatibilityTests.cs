using System.ComponentModel;
using System.Text.RegularExpressions;
using Mono.Cecil;

namespace Interview.Architecture.Tests;

/// <summary>Keeps current features from depending on what only earlier releases need.</summary>
public sealed partial class CompatibilityTests
{
    private const string EntryPoints = "compatibility-entry-points.txt";

    private static readonly Dictionary<string, TypeDefinition> Types = CompiledCode.LoadTypes();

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
    public void A_superseded_public_member_is_hidden_and_names_its_replacement(string project) => Repository.AssertNone(
        from file in Repository.Files($"src/Interview.{project}/Compatibility", "*.cs")
        let code = File.ReadAllText(file)
        let indent = PublicPartialType().IsMatch(code) ? "    " : ""
        from declaration in PublicDeclaration().Matches(code)
        where declaration.Groups["indent"].Value == indent
        where !declaration.Value.Contains("Superseded", StringComparison.Ordinal)
            || !declaration.Value.Contains(nameof(EditorBrowsableState), StringComparison.Ordinal)
        select $"{Repository.Relative(file)}: {declaration.Value}");

    private static IEnumerable<string> ListCalls()
    {
        var oldTypes = Types.Values.Where(IsForCompatibility).Select(type => type.FullName).ToHashSet();
        var byAge = Types.Values.Where(type => !oldTypes.Contains(type.FullName))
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

    [GeneratedRegex(@"^public [\w ]*partial ", RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex PublicPartialType();

    /// <summary>Matches a declaration's first line, along with its comments and attributes.</summary>
    [GeneratedRegex(@"(?:^ *(?:///|\[).*\n)*^(?<indent> *)public .*", RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex PublicDeclaration();
}
