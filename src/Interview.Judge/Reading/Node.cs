namespace Interview.Judge.Reading;

// The tree that the parser makes. It's smaller than Python's own: comprehensions, stars, and decorators become calls.

internal closed record Node
{
    public Extent At { get; init; }
}

/// <summary>An expression. When it's used as a statement, its value is discarded.</summary>
internal closed record Expression : Node;

internal sealed record Name(string Id) : Expression;

/// <summary>A reference to a name in the judge's library, which user code can't shadow.</summary>
internal sealed record Intrinsic(string Id) : Expression;

/// <summary>A constant: null for None, or a bool, BigInteger, double, or string.</summary>
internal sealed record Literal(object? Value) : Expression;

/// <summary>A collection literal. A dict's items alternate between keys and values.</summary>
internal sealed record Display(DisplayKind Kind, List<Expression> Items) : Expression;

internal enum DisplayKind
{
    Tuple,
    List,
    Set,
    Dict,
    Slice,
}

internal sealed record Starred(Expression Value) : Expression;

internal sealed record MemberAccess(Expression Target, string Name) : Expression;

internal sealed record Subscript(Expression Target, Expression Key) : Expression;

/// <summary>A function call. <c>Keywords</c> holds the names of the last <c>Arguments</c>, in order.</summary>
internal sealed record Call(Expression Function, List<Expression> Arguments, List<string> Keywords) : Expression
{
    public bool IsDecorator { get; init; }
}

internal sealed record Not(Expression Operand) : Expression;

internal sealed record Binary(Operator Operator, Expression Left, Expression Right) : Expression;

/// <summary>A chained comparison, such as <c>a &lt; b &lt;= c</c>.</summary>
internal sealed record Chain(Expression First, List<(Operator Operator, Expression Operand)> Links) : Expression;

internal sealed record Logical(bool IsOr, Expression Left, Expression Right) : Expression;

internal sealed record Conditional(Expression Test, Expression Then, Expression Otherwise) : Expression;

internal sealed record Walrus(Name Target, Expression Value) : Expression;

internal sealed record Yield(Expression Value) : Expression;

/// <summary>The body of a function, a lambda, a comprehension, a class, or a module.</summary>
internal sealed record Routine(
    RoutineKind Kind, string Name, List<FunctionParameter> Parameters, List<Node> Body) : Expression;

internal enum RoutineKind
{
    Function,
    Comprehension,
    Class,
    Module,
}

internal sealed record FunctionParameter(
    string Name, ParameterKind Kind = ParameterKind.Positional, Expression? Default = null)
{
    public bool IsPositionalOnly { get; init; }
}

internal enum ParameterKind
{
    Positional,
    Rest,
    KeywordOnly,
    Keywords,
}

/// <summary>The binary operators. Their order must match the Symbols and Methods arrays in Operators.</summary>
internal enum Operator
{
    Add,
    Subtract,
    Multiply,
    Divide,
    FloorDivide,
    Modulo,
    Power,
    ShiftLeft,
    ShiftRight,
    And,
    Or,
    Xor,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
    Equal,
    NotEqual,
    In,
    NotIn,
    Is,
    IsNot,
}

internal sealed record Assign(List<Expression> Targets, Expression Value) : Node;

internal sealed record AugmentedAssign(Expression Target, Operator Operator, Expression Value) : Node;

/// <summary>Annotations are never evaluated; a dataclass only needs their names.</summary>
internal sealed record Annotated(string Name) : Node;

internal sealed record Delete(Expression Target) : Node;

internal sealed record Declare(string Name, bool IsGlobal) : Node;

internal sealed record If(Expression Test, List<Node> Then, List<Node> Otherwise) : Node;

internal sealed record While(Expression Test, List<Node> Body, List<Node> Otherwise) : Node;

internal sealed record For(Expression Target, Expression Items, List<Node> Body, List<Node> Otherwise) : Node;

internal sealed record Break : Node;

internal sealed record Continue : Node;

internal sealed record Return(Expression Value) : Node;

internal sealed record Raise(Expression? Error) : Node;

internal sealed record Assert(Expression Test, Expression Message) : Node;

internal sealed record With(Expression Manager, Expression? Target, List<Node> Body) : Node;

internal sealed record TryExcept(List<Node> Body, List<Handler> Handlers, List<Node> Otherwise) : Node;

internal sealed record Handler(Expression? Class, Name? Target, List<Node> Body) : Node;

internal sealed record TryFinally(List<Node> Body, List<Node> Finally) : Node;
