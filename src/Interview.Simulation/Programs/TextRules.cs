namespace Interview.Simulation.Programs;

/// <summary>Rejects ordering and adding texts, because the numbers that stand for them are arbitrary.</summary>
internal sealed class TextRules
{
    private const string NoOrder = "Texts, dates, and now() have no order here, so only = and != can compare them.";

    private readonly HashSet<string> _textNames = [with(StringComparer.Ordinal)];

    /// <summary>Finds every name that a text can reach.</summary>
    public TextRules(ConcurrentProgram program)
    {
        var variables = program.Variables.Where(variable => program.Labels.Texts.IsText(variable.Initial));
        _textNames.UnionWith(variables.Select(variable => variable.Name));

        var assignments = program.Statements.SelectMany(statement => statement.ListAssignments()).ToList();
        int count;
        do
        {
            count = _textNames.Count;
            _textNames.UnionWith(assignments.FindAll(item => CanBeText(item.Value)).Select(item => item.Name));
        }
        while (_textNames.Count > count);
    }

    public string? FindFault(Statement statement) => statement.ListConditions().Select(FindFault)
        .Concat(statement.ListAssignments().Select(assignment => FindFault(assignment.Value)))
        .FirstOrDefault(fault => fault is not null);

    public string? FindFault(Condition condition)
    {
        var needsOrder = condition.Sign is not (Comparison.Equal or Comparison.NotEqual);
        if (needsOrder && (CanBeText(condition.Left) || CanBeText(condition.Right)))
        {
            return NoOrder;
        }

        return FindFault(condition.Left) ?? FindFault(condition.Right);
    }

    private string? FindFault(Expression expression) =>
        expression is not Term && CanBeText(expression) ? ProgramRules.TextInArithmetic : null;

    public bool CanBeText(Expression expression) =>
        expression is Literal { Text: not null } || expression.Names.Any(_textNames.Contains);
}
