using Mono.Cecil;

namespace Interview.Architecture.Tests;

/// <summary>Covers inserts, tracked changes, and SQL. Data's <c>InvitationStoreTests</c> covers updates.</summary>
public class InvitationWriterTests
{
    private const string Candidates = "Microsoft.EntityFrameworkCore.DbSet`1<Interview.Data.Model.CandidateRow>";

    private static readonly string[] WriteMethods = ["Add", "Attach", "Update", "Remove"];

    private static readonly string[] WriteStatements = ["UPDATE candidates", "INTO candidates"];

    [Fact]
    public void Only_the_invitation_store_writes_candidates() => Assert.Equal(
        ["InvitationStore"],
        from type in CompiledCode.ListTypesOf("Interview.Data")
        where type.ListMethods().SelectMany(CompiledCode.ListOperands).Any(WritesCandidates)
        select type.Name);

    private static bool WritesCandidates(object operand) => operand switch
    {
        MethodReference method => method.DeclaringType.FullName == Candidates
            && WriteMethods.Any(name => method.Name.StartsWith(name, StringComparison.Ordinal)),
        string sql => WriteStatements.Any(statement => sql.Contains(statement, StringComparison.Ordinal)),
        _ => false,
    };
}
