namespace Interview.Simulation.Programs;

/// <summary>Validates the commands between <c>MULTI</c> and <c>EXEC</c>, which Redis only queues.</summary>
internal sealed class MultiBlock(LineReader line, int at, Sequence<(int Id, bool IsTrue)> decisions)
{
    private readonly HashSet<string> _queuedLocals = [with(StringComparer.Ordinal)];

    public FormatException MissingExec => line.Fault(at, "this MULTI has no EXEC in its block.");

    public Sequence<(int Id, bool IsTrue)> Decisions => decisions;

    public void Add(SourceStatement source)
    {
        if (source.Statement.ListInputs().Any(_queuedLocals.Contains))
        {
            throw source.Fault("inside MULTI, Redis answers QUEUED, so this value isn't known until EXEC.");
        }

        if (source.Statement is not (KeyStatement or Count or Compute))
        {
            throw source.Fault("only Redis commands are modeled between MULTI and EXEC.");
        }

        if (source.Statement is KeyStatement command)
        {
            _queuedLocals.Add(LocalNames.RowCount);
            if (command.Target is { } target)
            {
                _queuedLocals.Add(target);
            }
        }
    }
}
