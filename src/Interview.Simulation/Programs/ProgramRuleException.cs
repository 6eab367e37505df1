namespace Interview.Simulation.Programs;

/// <summary>Carries a validation error to the parser, which adds the line number.</summary>
internal sealed class ProgramRuleException(ProgramFault fault, string message) : ArgumentException(message)
{
    public ProgramFault Fault => fault;
}
