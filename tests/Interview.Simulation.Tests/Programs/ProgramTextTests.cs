using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Tests.Programs;

public sealed class ProgramTextTests
{
    private static readonly IsolationLevel[] Levels = Enum.GetValues<IsolationLevel>();

    private static Gen<Expression> Expressions { get; } =
        from first in Terms
        from rest in Gen.Choose(0, 3).SelectMany(count => Terms.ListOf(count))
        from signs in Gen.Choose(0, 7)
        select rest.Index().Aggregate((Expression)first, (left, right) =>
            (signs >> right.Index & 1) == 0 ? new Sum(left, right.Item) : new Difference(left, right.Item));

    private static Gen<Term> Terms => Gen.OneOf(
        Gen.Choose(-1_000_000, 1_000_000).Select(number => (Term)new Literal(number)),
        Gen.Elements("v", "w").Select(name => (Term)new Named(name)));

    private static Gen<Condition> Conditions { get; } =
        from left in Expressions
        from sign in Gen.Elements(Enum.GetValues<Comparison>())
        from right in Expressions
        select new Condition(left, sign, right);

    private static Gen<Statement> Statements { get; } = Gen.OneOf<Statement>(
        Gen.Elements<Statement>(
            new Read("x", "v"), new LockingRead("y", "w"), new Skip(), new Count("done"), new CountOnce("done")),
        Expressions.Select(value => (Statement)new Write("x", value)),
        Expressions.Select(value => (Statement)new Compute("w", value)),
        Conditions.Select(condition => (Statement)new Require(condition)),
        Expressions.Select(value => (Statement)new Update("y", new Sum(value, new Named("y")), When: null)),
        from value in Expressions
        from guard in Conditions
        select (Statement)new Update("x", value, guard),
        Expressions.Select(value => (Statement)new CompareAndSet("x", "v", value, Loss.Stop)));

    /// <summary>Threads whose locals are set first, and which lock and commit in the right places.</summary>
    private static Gen<ThreadProgram> Threads(string name) =>
        from steps in Gen.Choose(1, 3).SelectMany(count =>
            Gen.Choose(1, 4).SelectMany(size => Statements.ListOf(size)).ListOf(count))
        from level in Gen.Elements(Levels)
        from end in Gen.Elements<Statement>(new Commit(), new Crash())
        select new ThreadProgram(name,
        [
            new ProgramStep([new Read("x", "v"), new Compute("w", new Named("v"))]),
            new ProgramStep([new CompareAndSet("x", "v", new Literal(1), Loss.Retry)]),
            new ProgramStep([new Acquire("m"), new Release("m")]),
            new ProgramStep([new Begin(level)]),
            .. steps.Select(statements => new ProgramStep([.. statements])),
            new ProgramStep([end]),
        ]);

    private static Gen<ConcurrentProgram> Programs { get; } =
        from promise in Gen.Choose(0, 2).SelectMany(count => Conditions.ListOf(count))
        from a in Threads("A")
        from b in Threads("B")
        from x in Gen.Choose(-1_000_000, 1_000_000)
        select new ConcurrentProgram(
            [new SharedVariable("x", x), new SharedVariable("y", 0)],
            ["m"],
            ["done"],
            [.. promise.Select(Shared)],
            [a, b]);

    [Fact]
    public void A_program_that_is_printed_and_read_is_the_same_program()
    {
        Prop.ForAll(Programs.ToArbitrary(), program =>
        {
            var again = ProgramText.Parse(ProgramText.Print(program));
            return again.Variables.SequenceEqual(program.Variables)
                && again.Mutexes.SequenceEqual(program.Mutexes)
                && again.Counters.SequenceEqual(program.Counters)
                && again.Promise.SequenceEqual(program.Promise)
                && again.Threads.Zip(program.Threads).All(pair => Same(pair.First, pair.Second));
        }).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void Remarks_blank_lines_and_indents_do_not_count()
    {
        var program = ProgramText.Parse("""
            # Two clients
            shared x = -3

            thread A
            read x->v;write x=v+1
              # nothing
              skip
            thread B
                 read   x -> v
            """);

        Assert.Equal(
            "shared x = -3\nthread A\n  read x -> v; write x = v + 1\n  skip\nthread B\n  read x -> v\n",
            ProgramText.Print(program));
    }

    [Theory]
    [InlineData("", "Line 1, column 1: expected a declaration or \"thread\" and a name, found the end of the line.")]
    [InlineData("shared x 0", "Line 1, column 10: expected \"=\" and its initial value, found \"0\".")]
    [InlineData("shared x = zero",
        "Line 1, column 12: expected a number from -1000000 to 1000000, found \"zero\".")]
    [InlineData("shared x = -9223372036854775808",
        "Line 1, column 12: expected a number from -1000000 to 1000000, found \"-92233720368\".")]
    [InlineData("shared x = 0\nshared x = 1\nthread A\nskip\nthread B\nskip",
        "Line 2, column 8: \"x\" is declared twice.")]
    [InlineData("thread A\n  raed x -> v", "Line 2, column 3: expected a statement (such as BEGIN, SELECT, UPDATE, "
        + "INSERT, COMMIT, GET, or SET), found \"raed x -> v\".")]
    [InlineData("shared x = 0\nthread A\n  read x to v", "Line 3, column 10: expected \"->\" and a local variable, "
        + "found \"to v\".")]
    [InlineData("shared x = 0\nthread A\n  read x -> v; write y = 1\nthread B\nskip",
        "Line 3, column 16: There is no shared variable \"y\".")]
    [InlineData("shared x = 0\nthread A\n  write x = v + 1\nthread B\nskip",
        "Line 3, column 3: \"v\" isn't a local variable that has been assigned.")]
    [InlineData("thread A\n  begin snapshot\nthread B\nskip",
        "Line 1, column 1: The transaction is never committed.")]
    [InlineData("mutex m\nthread A\n  lock m\nthread B\nskip",
        "Line 2, column 1: The mutex \"m\" is never released.")]
    [InlineData("thread A\n  commit\nthread B\nskip", "Line 2, column 3: There is no transaction to commit.")]
    [InlineData("thread A\n  ROLLBACK\nthread B\nskip", "Line 2, column 3: There is no transaction to roll back.")]
    [InlineData("thread A\n  begin repeatable-read", "Line 2, column 9: expected a level, such as "
        + "ISOLATION LEVEL REPEATABLE READ, found \"repeatable-r\".")]
    [InlineData("thread A\nskip; skip; skip; skip; skip; skip; skip; skip; skip\nthread B\nskip",
        "Line 2, column 1: A step must have 1 to 8 statements, not 9.")]
    [InlineData("thread A\nskip", "Line 2, column 1: A program must have 2 to 4 threads, not 1.")]
    [InlineData("thread A\nskip\nthread AB\nskip",
        "Line 3, column 1: The names \"AB\" and \"A\" start the same way.")]
    [InlineData("counter c\npromise c = d\nthread A\nskip\nthread B\nskip",
        "Line 2, column 9: The invariant refers to \"d\", which isn't a shared variable or a counter. "
        + "This program has: c.")]
    [InlineData("shared x = 0\nthread A\n  begin snapshot; read x -> v; compare-and-set x from v to 1 or retry; commit"
        + "\nthread B\nskip", "Line 3, column 32: A compare-and-set that retries can't be used in a transaction: the "
        + "snapshot would not change.")]
    public void A_malformed_program_says_where_and_what_was_expected(string text, string message) =>
        Assert.Equal(message, Assert.Throws<FormatException>(() => ProgramText.Parse(text)).Message);

    [Fact]
    public void A_program_that_is_built_by_hand_keeps_the_same_rules()
    {
        var refused = Assert.ThrowsAny<ArgumentException>(() => new ConcurrentProgram(
            [],
            [],
            [],
            [],
            [
                new ThreadProgram("A", [new ProgramStep([new Skip()])]),
                new ThreadProgram("B", [new ProgramStep([new Skip(), new Acquire("m")])]),
            ]));

        Assert.Equal("Thread B, step 1, statement 2: There is no mutex \"m\".", refused.Message);
    }

    private static bool Same(ThreadProgram one, ThreadProgram other) =>
        one.Name == other.Name
        && one.Steps.Length == other.Steps.Length
        && one.Steps.Zip(other.Steps).All(pair => pair.First.Statements.SequenceEqual(pair.Second.Statements));

    private static Condition Shared(Condition condition) =>
        new(Shared(condition.Left), condition.Sign, Shared(condition.Right));

    private static Expression Shared(Expression expression) => expression switch
    {
        Sum sum => new Sum(Shared(sum.Left), (Term)Shared(sum.Right)),
        Difference difference => new Difference(Shared(difference.Left), (Term)Shared(difference.Right)),
        Named => new Named("done"),
        _ => expression,
    };
}
